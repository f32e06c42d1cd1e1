// <grantd-connections session="KEY"> shows customers their connections and, as far as the session
// allows it, lets them connect, rename and disconnect accounts. It has three sections: the accounts that
// need the person, the other accounts, and the integrations that can be connected.

const LANGUAGES = ['en', 'de', 'es', 'fr', 'it', 'ja', 'nl', 'pl', 'pt', 'sv']

// Each text is in all of those languages, in that order. All but the English ones are model-translated.
const TEXTS = {
  attention: 'Needs your attention|Handlungsbedarf|Requiere su atención|À vérifier|Richiede la tua attenzione|対応が必要です|Actie nodig|Wymaga Twojej uwagi|Requer a sua atenção|Behöver åtgärdas',
  connected: 'Your connections|Ihre Verbindungen|Sus conexiones|Vos connexions|I tuoi collegamenti|接続|Uw verbindingen|Twoje połączenia|As suas ligações|Dina anslutningar',
  available: 'Add a connection|Verbindung hinzufügen|Añadir una conexión|Ajouter une connexion|Aggiungi un collegamento|接続を追加|Verbinding toevoegen|Dodaj połączenie|Adicionar uma ligação|Lägg till en anslutning',
  none: 'No connections yet|Noch keine Verbindungen|Aún no hay conexiones|Pas encore de connexions|Ancora nessun collegamento|接続はまだありません|Nog geen verbindingen|Nie ma jeszcze połączeń|Ainda não há ligações|Inga anslutningar än',
  search: 'Search|Suchen|Buscar|Rechercher|Cerca|検索|Zoeken|Szukaj|Pesquisar|Sök',
  noMatch: 'Nothing matches your search.|Nichts passt zu Ihrer Suche.|No hay resultados.|Aucun résultat.|Nessun risultato.|該当するものがありません。|Niets gevonden.|Brak wyników.|Sem resultados.|Inga träffar.',
  works: 'Connected|Verbunden|Conectado|Connecté|Collegato|接続済み|Verbonden|Połączono|Ligado|Ansluten',
  needsConsent: 'Needs your permission again|Braucht erneut Ihre Erlaubnis|Necesita de nuevo su permiso|A de nouveau besoin de votre autorisation|Serve di nuovo la tua autorizzazione|もう一度許可が必要です|Heeft opnieuw uw toestemming nodig|Znowu potrzebuje Twojej zgody|Precisa novamente da sua autorização|Behöver ditt tillstånd igen',
  needsCredentials: 'Needs your current credentials|Braucht Ihre aktuellen Zugangsdaten|Necesita sus credenciales actuales|A besoin de vos identifiants actuels|Servono le tue credenziali attuali|現在の認証情報が必要です|Heeft uw huidige toegangsgegevens nodig|Potrzebuje aktualnych danych dostępowych|Precisa das suas credenciais atuais|Behöver dina aktuella inloggningsuppgifter',
  needsAdministrator: 'An administrator must reconnect it|Ein Administrator muss neu verbinden|Un administrador debe volver a conectarla|Un administrateur doit la reconnecter|Un amministratore deve ricollegarlo|管理者による再接続が必要です|Een beheerder moet opnieuw verbinden|Administrator musi połączyć ponownie|Um administrador tem de a ligar de novo|En administratör måste ansluta igen',
  retrying: 'Interrupted. Retrying automatically, no need to reconnect yet|Unterbrochen. Wird automatisch erneut versucht, Sie müssen noch nicht neu verbinden|Interrumpida. Se reintenta automáticamente, aún no hace falta volver a conectar|Interrompue. Nouvel essai automatique, inutile de reconnecter pour le moment|Interrotto. Nuovo tentativo automatico, non serve ancora ricollegare|中断しています。自動で再試行するため、再接続はまだ不要です|Onderbroken. Wordt automatisch opnieuw geprobeerd, opnieuw verbinden is nog niet nodig|Przerwano. Ponawiamy automatycznie, nie trzeba jeszcze łączyć ponownie|Interrompida. Nova tentativa automática, ainda não precisa de ligar de novo|Avbruten. Nya försök görs automatiskt, du behöver inte ansluta igen än',
  expires: 'Expires on {date}|Läuft am {date} ab|Caduca el {date}|Expire le {date}|Scade il {date}|有効期限: {date}|Verloopt op {date}|Wygasa {date}|Expira a {date}|Upphör {date}',
  expired: 'Expired on {date}|Am {date} abgelaufen|Caducó el {date}|A expiré le {date}|Scaduto il {date}|有効期限切れ: {date}|Verlopen op {date}|Wygasło {date}|Expirou a {date}|Upphörde {date}',
  removed: 'No longer has access to {name}|Hat keinen Zugriff mehr auf {name}|Ya no tiene acceso a {name}|N’a plus accès à {name}|Non ha più accesso a {name}|{name} にアクセスできなくなりました|Heeft geen toegang meer tot {name}|Nie ma już dostępu do: {name}|Já não tem acesso a {name}|Har inte längre åtkomst till {name}',
  removedUnnamed: 'Has lost access to an organisation|Hat den Zugriff auf eine Organisation verloren|Ha perdido el acceso a una organización|A perdu l’accès à une organisation|Ha perso l’accesso a un’organizzazione|組織にアクセスできなくなりました|Heeft geen toegang meer tot een organisatie|Utracono dostęp do organizacji|Perdeu o acesso a uma organização|Har förlorat åtkomsten till en organisation',
  missing: 'Missing permissions: {name}|Fehlende Berechtigungen: {name}|Faltan permisos: {name}|Autorisations manquantes : {name}|Autorizzazioni mancanti: {name}|不足している権限: {name}|Ontbrekende machtigingen: {name}|Brakujące uprawnienia: {name}|Permissões em falta: {name}|Behörigheter som saknas: {name}',
  unusable: 'Not working. Check your account at the provider|Funktioniert nicht. Prüfen Sie Ihr Konto beim Anbieter|No funciona. Revise su cuenta en el proveedor|Ne fonctionne pas. Vérifiez votre compte chez le fournisseur|Non funziona. Controlla il tuo account presso il fornitore|動作していません。プロバイダー側のアカウントを確認してください|Werkt niet. Controleer uw account bij de aanbieder|Nie działa. Sprawdź swoje konto u dostawcy|Não funciona. Verifique a sua conta no fornecedor|Fungerar inte. Kontrollera ditt konto hos leverantören',
  shared: 'Shared with your organisation|Mit Ihrer Organisation geteilt|Compartida con su organización|Partagée avec votre organisation|Condiviso con la tua organizzazione|組織で共有|Gedeeld met uw organisatie|Wspólne dla Twojej organizacji|Partilhada com a sua organização|Delad med din organisation',
  connect: 'Connect|Verbinden|Conectar|Connecter|Collega|接続する|Verbinden|Połącz|Ligar|Anslut',
  reconnect: 'Reconnect|Neu verbinden|Volver a conectar|Reconnecter|Ricollega|再接続|Opnieuw verbinden|Połącz ponownie|Ligar de novo|Anslut igen',
  more: 'More actions|Weitere Aktionen|Más acciones|Autres actions|Altre azioni|その他の操作|Meer acties|Więcej działań|Mais ações|Fler åtgärder',
  replace: 'Replace credentials|Zugangsdaten ersetzen|Sustituir credenciales|Remplacer les identifiants|Sostituisci le credenziali|認証情報を置き換える|Toegangsgegevens vervangen|Zmień dane dostępowe|Substituir credenciais|Byt inloggningsuppgifter',
  rename: 'Rename|Umbenennen|Cambiar nombre|Renommer|Rinomina|名前を変更|Naam wijzigen|Zmień nazwę|Mudar o nome|Byt namn',
  disconnect: 'Disconnect|Trennen|Desconectar|Déconnecter|Scollega|接続を解除|Ontkoppelen|Odłącz|Desligar|Koppla från',
  cancel: 'Cancel|Abbrechen|Cancelar|Annuler|Annulla|キャンセル|Annuleren|Anuluj|Cancelar|Avbryt',
  accessEnds: 'Access can take a few minutes to end.|Es kann einige Minuten dauern, bis der Zugriff endet.|El acceso puede tardar unos minutos en terminar.|L’accès peut mettre quelques minutes à prendre fin.|L’accesso può terminare dopo alcuni minuti.|アクセスの終了まで数分かかることがあります。|Het kan enkele minuten duren voordat de toegang eindigt.|Zakończenie dostępu może potrwać kilka minut.|O acesso pode demorar alguns minutos a terminar.|Det kan ta några minuter innan åtkomsten upphör.',
  renamed: 'Renamed|Umbenannt|Nombre cambiado|Nom modifié|Nome modificato|名前を変更しました|Naam gewijzigd|Zmieniono nazwę|Nome alterado|Namnet har ändrats',
  disconnected: 'Disconnected|Getrennt|Desconectado|Déconnecté|Scollegato|接続を解除しました|Ontkoppeld|Odłączono|Desligado|Frånkopplad',
  continueThere: 'Continue in the new window.|Machen Sie im neuen Fenster weiter.|Continúe en la ventana nueva.|Continuez dans la nouvelle fenêtre.|Continua nella nuova finestra.|新しいウィンドウで続けてください。|Ga verder in het nieuwe venster.|Kontynuuj w nowym oknie.|Continue na nova janela.|Fortsätt i det nya fönstret.',
  partly: 'Connected, but some permissions are missing.|Verbunden, aber es fehlen Berechtigungen.|Conectado, pero faltan permisos.|Connecté, mais il manque des autorisations.|Collegato, ma mancano alcune autorizzazioni.|接続済みですが、権限が不足しています。|Verbonden, maar er ontbreken machtigingen.|Połączono, ale brakuje uprawnień.|Ligado, mas faltam permissões.|Ansluten, men behörigheter saknas.',
  notYet: 'Not connected yet.|Noch nicht verbunden.|Aún no está conectado.|Pas encore connecté.|Non ancora collegato.|まだ接続されていません。|Nog niet verbonden.|Jeszcze nie połączono.|Ainda não está ligado.|Inte ansluten än.',
  duplicate: 'Already connected|Bereits verbunden|Ya está conectado|Déjà connecté|Già collegato|すでに接続されています|Al verbonden|Już połączono|Já está ligado|Redan ansluten',
  chooseAnother: 'Use another account|Anderes Konto verwenden|Usar otra cuenta|Utiliser un autre compte|Usa un altro account|別のアカウントを使う|Ander account gebruiken|Użyj innego konta|Usar outra conta|Använd ett annat konto',
  addAnyway: 'Add it anyway|Trotzdem hinzufügen|Añadir de todos modos|Ajouter quand même|Aggiungi comunque|それでも追加する|Toch toevoegen|Dodaj mimo to|Adicionar mesmo assim|Lägg till ändå',
  otherAccount: 'That was a different account|Das war ein anderes Konto|Esa era otra cuenta|Il s’agissait d’un autre compte|Era un altro account|別のアカウントでした|Dat was een ander account|To było inne konto|Essa era outra conta|Det var ett annat konto',
  signedInAs: 'You signed in as {name}.|Sie haben sich als {name} angemeldet.|Ha iniciado sesión como {name}.|Vous avez utilisé le compte {name}.|Hai effettuato l’accesso come {name}.|{name} としてログインしました。|U hebt zich aangemeld als {name}.|Zalogowano jako {name}.|Iniciou sessão como {name}.|Du loggade in som {name}.',
  signInAs: 'Sign in as {name}.|Melden Sie sich als {name} an.|Inicie sesión como {name}.|Connectez-vous en tant que {name}.|Accedi come {name}.|{name} としてログインしてください。|Meld u aan als {name}.|Zaloguj się jako {name}.|Inicie sessão como {name}.|Logga in som {name}.',
  takingOver: 'To change the person, ask support.|Für einen Wechsel der Person fragen Sie den Support.|Para cambiar de persona, pida soporte.|Pour changer de personne, demandez à l’assistance.|Per cambiare persona, chiedi all’assistenza.|担当者の変更はサポートへご連絡ください。|Vraag support om van persoon te wisselen.|Aby zmienić osobę, zapytaj pomoc techniczną.|Para mudar de pessoa, peça ao suporte.|Be supporten om att byta person.',
  tryAgain: 'Try again|Erneut versuchen|Intentar de nuevo|Réessayer|Riprova|もう一度試す|Opnieuw proberen|Spróbuj ponownie|Tentar de novo|Försök igen',
  denied: 'Access was denied.|Der Zugriff wurde abgelehnt.|Se ha denegado el acceso.|L’accès a été refusé.|L’accesso è stato negato.|アクセスが拒否されました。|De toegang is geweigerd.|Odmówiono dostępu.|O acesso foi recusado.|Åtkomst nekades.',
  approvalRequired: 'An administrator must approve this.|Ein Administrator muss zustimmen.|Un administrador debe aprobarlo.|Un administrateur doit donner son approbation.|Serve l’approvazione di un amministratore.|管理者の承認が必要です。|Een beheerder moet dit goedkeuren.|Potrzebna jest zgoda administratora.|É necessária a aprovação de um administrador.|En administratör måste godkänna detta.',
  approvalReported: 'An approval was reported. Try again.|Eine Genehmigung wurde gemeldet. Versuchen Sie es erneut.|Se ha notificado una aprobación. Inténtelo de nuevo.|Une approbation a été signalée. Réessayez.|È stata segnalata un’approvazione. Riprova.|承認が報告されました。もう一度お試しください。|Er is een goedkeuring gemeld. Probeer het opnieuw.|Zgłoszono zatwierdzenie. Spróbuj ponownie.|Foi comunicada uma aprovação. Tente de novo.|Ett godkännande har rapporterats. Försök igen.',
  askAdministrator: 'Ask an administrator|Administrator fragen|Pedir a un administrador|Demander à un administrateur|Chiedi a un amministratore|管理者に依頼|Beheerder vragen|Poproś administratora|Pedir a um administrador|Fråga en administratör',
  forward: 'If you were asked for an approval, forward this link to your administrator.|Falls eine Genehmigung verlangt wurde, leiten Sie diesen Link an Ihren Administrator weiter.|Si se le ha pedido una aprobación, reenvíe este enlace a su administrador.|Si une approbation vous a été demandée, transférez ce lien à votre administrateur.|Se ti è stata chiesta un’approvazione, inoltra questo link al tuo amministratore.|承認を求められた場合は、このリンクを管理者に転送してください。|Is om goedkeuring gevraagd, stuur deze link dan door naar uw beheerder.|Jeśli zażądano zgody, przekaż ten link administratorowi.|Se lhe foi pedida uma aprovação, encaminhe este link para o seu administrador.|Om ett godkännande begärdes, vidarebefordra den här länken till din administratör.',
  copy: 'Copy link|Link kopieren|Copiar enlace|Copier le lien|Copia link|リンクをコピー|Link kopiëren|Kopiuj link|Copiar link|Kopiera länk',
  wrongUser: 'You are signed in here as a different user.|Sie sind hier als eine andere Person angemeldet.|Ha iniciado sesión aquí como otro usuario.|Votre session ici est celle d’un autre utilisateur.|Qui hai effettuato l’accesso come un altro utente.|ここでは別のユーザーとしてログインしています。|U bent hier aangemeld als een andere gebruiker.|Zalogowano tu innego użytkownika.|Tem sessão iniciada aqui como outro utilizador.|Du är inloggad här som en annan användare.',
  startAgain: 'Start again here.|Beginnen Sie hier erneut.|Empiece de nuevo aquí.|Recommencez ici.|Ricomincia da qui.|ここでもう一度試してください。|Begin hier opnieuw.|Zacznij tu ponownie.|Comece de novo aqui.|Börja om här.',
  tooLate: 'The time has run out.|Die Zeit ist abgelaufen.|Se ha agotado el tiempo.|Le délai est écoulé.|Il tempo è scaduto.|時間切れになりました。|De tijd is verstreken.|Czas minął.|O tempo esgotou-se.|Tiden har gått ut.',
  later: 'Try again in a few minutes.|Versuchen Sie es in einigen Minuten erneut.|Inténtelo de nuevo en unos minutos.|Réessayez dans quelques minutes.|Riprova tra alcuni minuti.|数分後にもう一度試してください。|Probeer het over enkele minuten opnieuw.|Spróbuj ponownie za kilka minut.|Tente de novo dentro de alguns minutos.|Försök igen om några minuter.',
  support: 'If this happens again, ask support.|Wenn das erneut passiert, fragen Sie den Support.|Si vuelve a ocurrir, pida soporte.|Si cela se reproduit, demandez à l’assistance.|Se succede di nuovo, chiedi all’assistenza.|再発する場合はサポートへご連絡ください。|Vraag support als dit opnieuw gebeurt.|Jeśli to się powtórzy, zapytaj pomoc techniczną.|Se voltar a acontecer, peça ajuda ao suporte.|Fråga supporten om det händer igen.',
  administrator: 'An administrator must do this.|Das muss ein Administrator tun.|Debe hacerlo un administrador.|Un administrateur doit le faire.|Deve farlo un amministratore.|管理者による操作が必要です。|Een beheerder moet dit doen.|Musi to zrobić administrator.|Tem de ser um administrador a fazê-lo.|En administratör måste göra det.',
  sessionExpired: 'The session has expired. Reload the page.|Die Sitzung ist abgelaufen. Laden Sie die Seite neu.|La sesión ha caducado. Recargue la página.|La session a expiré. Rechargez la page.|La sessione è scaduta. Ricarica la pagina.|セッションの有効期限が切れました。ページを再読み込みしてください。|De sessie is verlopen. Laad de pagina opnieuw.|Sesja wygasła. Odśwież stronę.|A sessão expirou. Recarregue a página.|Sessionen har gått ut. Ladda om sidan.',
  reload: 'Reload|Neu laden|Recargar|Recharger|Ricarica|再読み込み|Opnieuw laden|Odśwież|Recarregar|Ladda om',
  errorCode: 'Error code: {name}|Fehlercode: {name}|Código de error: {name}|Code d’erreur : {name}|Codice di errore: {name}|エラーコード: {name}|Foutcode: {name}|Kod błędu: {name}|Código de erro: {name}|Felkod: {name}',
  failed: 'This does not work at the moment.|Das geht im Moment nicht.|No funciona en este momento.|Cela ne fonctionne pas pour le moment.|Al momento non funziona.|現在は利用できません。|Dat gaat nu niet.|To w tej chwili nie działa.|De momento não funciona.|Det fungerar inte just nu.',
}

// The parts and the properties --grantd-* are a public interface, which docs/connect/component.md lists.
const STYLE = `
:host { display: block; overflow-wrap: anywhere }
:host([hidden]), [hidden], :host([alert]:not([alert=false])) :is(.search, .no-match, .heading, .connected, .available) { display: none !important }
* {
  box-sizing: border-box;
  --warning: var(--grantd-warning, light-dark(#a01c1c, #ffa3a3));
  --line: 1px solid var(--grantd-border, #8885);
  --radius: var(--grantd-radius, .625rem);
  --muted: var(--grantd-muted, color-mix(in srgb, currentColor 75%, transparent));
}
:not([hidden]) ~ .section { margin-top: 1.75rem }
:host([alert]:not([alert=false])) .section { margin-top: 0 }
.heading { margin-bottom: .625rem; font-weight: 600 }
.list { margin: 0; padding: 0; list-style: none }
.row, .empty { padding: .75rem 1rem; background: var(--grantd-surface, none); border: var(--line) }
.row { display: flex; flex-wrap: wrap; gap: .5rem .875rem; align-items: center; min-height: 4.375rem }
.row:first-child { border-top-left-radius: var(--radius); border-top-right-radius: var(--radius) }
.row:last-child { border-bottom-left-radius: var(--radius); border-bottom-right-radius: var(--radius) }
:not(.available) > .list > .row + .row { border-top: 0 }
.attention .row { border-inline-start: 3px solid var(--warning) }
.available .list { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(21rem, 100%), 1fr)); gap: .625rem }
.available .row, .empty { border-radius: var(--radius) }
.empty, .no-match { margin: 0; color: var(--muted); text-align: center }
.empty, .no-match:not(:empty) { padding-block: 1.5rem }
.logo { flex: none; width: 2.5rem; height: 2.5rem; object-fit: contain; border-radius: calc(var(--radius) * .8); forced-color-adjust: none }
.logo[src*='/connect/logos/'] { padding: .125rem; background: #fff }
text { font-size: 14px; font-weight: 600; fill: #fff; text-anchor: middle; dominant-baseline: central }
.about { flex: 1 1 6rem; line-height: 1.35 }
.name { font-weight: 600 }
.detail, .description { font-size: .875em; color: var(--muted) }
.state { font-size: .875em; color: var(--muted) }
.state::before { content: ''; display: inline-block; width: .5rem; height: .5rem; margin-inline-end: .4rem; border-radius: 50%; background: var(--grantd-success, #2da160) }
.attention .state, .missing { color: var(--warning) }
.removed { max-width: 45% }
.remark { order: 1; flex-basis: 100% }
.attention .state::before, .remark::before { background: currentColor }
@media (width < 36rem) {
  .attention .about, .about:has(+ .remark) { flex-basis: calc(100% - 4rem) }
  .attention .state { flex-basis: 100%; max-width: none }
  .remark { order: 0 }
  .attention .main-button, .remark + .button:not(.menu-button) { flex-grow: 1 }
  .connected .state:not(.remark) { display: none }
}
@media (width < 24rem) {
  .available .about:has(.description) { flex-basis: calc(100% - 4rem) }
  .available .about:has(.description) + .main-button { flex-grow: 1 }
}
button, input { min-height: 2.75rem; padding: .5rem .875rem; font: inherit; color: inherit; background: none; border: 1px solid #888; border-radius: calc(var(--radius) * .8) }
button { font-size: .9375em; font-weight: 600; border: var(--line); cursor: pointer }
@media (pointer: fine) { button, input { min-height: 2.375rem; padding-block: .375rem } }
button:hover { box-shadow: inset 0 0 0 3rem #8882 }
.main-button { color: var(--grantd-button-text, inherit); background: var(--grantd-button, none) }
/* These buttons are filled unless the page sets one of the two properties. A mix with an unset property is invalid, so its fallback applies. */
:is(.attention, dialog) .main-button {
  --no-fill: color-mix(in srgb, transparent, var(--grantd-button-text) 0%);
  --page-text: color-mix(in srgb, currentColor, var(--grantd-button) 0%);
  color: var(--grantd-button-text, var(--page-text, light-dark(#fff, #14161c)));
  background: var(--grantd-button, var(--no-fill, light-dark(#191d27, #e8eaf0)));
}
.menu-button { width: 2.75rem; margin-inline: -.375rem -.5rem; padding: 0; border-color: transparent }
.menu-button::before { content: ''; display: block; width: 18px; height: 4px; margin: auto; background: radial-gradient(circle, currentColor 1.6px, transparent 2.1px) 0 / 6px; forced-color-adjust: none }
.menu, .dialog, .status:not(:empty) { color: CanvasText; background: Canvas; border: var(--line); border-radius: var(--radius); box-shadow: 0 .5rem 1.5rem #0003 }
.menu { position: absolute; inset: auto; width: max-content; min-width: 11rem; margin: 0; padding: .25rem }
.menu-item { display: block; width: 100%; font-weight: normal; text-align: start; border: 0 }
.search { width: min(22rem, 100%) }
.search::placeholder { color: var(--muted) }
.status { position: sticky; bottom: 1rem; width: fit-content; margin: 0 auto }
.status:not(:empty) { margin-top: 1rem; padding: .625rem 1rem }
.dialog { width: min(26rem, 100% - 2rem); padding: 1.5rem }
.question { width: min(32rem, 100% - 2rem) }
.status:has(~ .question) { visibility: hidden }
.dialog::backdrop { background: #0006 }
.input { width: 100% }
p > .input { margin-block: .75rem .25rem }
.status .button { display: block; margin: .5rem auto .25rem }
.buttons { display: flex; flex-wrap: wrap; gap: .5rem; justify-content: end }
@media (width < 36rem) { .question .buttons { flex-direction: column } }
:focus-visible { outline: 3px solid; outline-offset: 2px }
.main-button:focus-visible { outline-color: CanvasText }`

const OFTEN = 5e3 // ms between requests while the person authorises, and after a first failure
const SELDOM = 6e4
const TIMEOUT = 3e4 // ms for which a request waits for its answer, and an action for a new session
const RENEWAL = 3e3 // ms without a new session after which the person is asked to reload
const FOLLOWED = 3 // the newest links, whose results are requested
const GRACE = 18e5 // ms after a link's expiry in which a person who has begun may still finish
const MANY = 8 // rows; from this number on, there is a search field
const NAMED = 2 // organisations or scopes of an account; further ones are counted
const LONGEST = 64 // characters of a provider's text

// The texts that explain the reasons with which a link fails, and those reasons. A provider can send any other code,
// which is treated like those for support.
const REASONS = {
  'denied startAgain': 'access_denied denied scopes_not_granted',
  'wrongUser': 'wrong_user',
  'tooLate': 'link_expired flow_expired not_confirmed not_chosen',
  'startAgain': 'account_changed account_disconnected grant_replaced link_ended link_used repeated twice unknown wrong_browser',
  'failed later': 'connection_refused dns http_503 identity_unavailable interrupted not_opened not_stored not_verified revocation_pending server_error temporarily_unavailable timeout unavailable unreachable',
  'administrator': 'not_administrator not_installed',
  'otherAccount': 'other_identity other_installation',
  'duplicate': 'already_connected',
  'support errorCode': 'app_lacks_permission bad_id_token bad_variables exchange_failed invalid_scope issuer_mismatch no_code not_accepted outgoing_proxy refused tls',
}

const textsFor = (reason) => (Object.keys(REASONS).find((texts) => REASONS[texts].split(' ').includes(reason)) ?? 'support errorCode').split(' ')

const make = (tag, properties, ...children) => {
  const element = Object.assign(document.createElement(tag), properties)
  element.append(...children.filter(Boolean))
  return element
}

// part makes an element that pages can style with ::part(). Its parts are also its classes.
const part = (tag, names, properties, ...children) => make(tag, { part: names, className: names, ...properties }, ...children)

// fold makes a search ignore case and accents.
const fold = (text) => text.normalize('NFKD').replace(/[\u0300-\u036f]/g, '').toLowerCase()

const idOf = (entry) => entry.account ?? entry.integration

// isolated joins names so that each keeps its own direction of writing.
const isolated = (names, separator = ', ') => names.flatMap((name, i) => [i ? separator : '', make('bdi', {}, name)])

// shorten cuts the middle out of a long text, so that an address keeps its domain. It also drops accents that are
// stacked so high that they would cover other lines.
function shorten(text = '') {
  const letters = [...text.replace(/(\p{M}{4})\p{M}+/gu, '$1')]
  return letters.length > LONGEST ? [...letters.slice(0, LONGEST / 2), '…', ...letters.slice(-LONGEST / 2)].join('') : letters.join('')
}

const holderOf = ({ holder }) => shorten(holder?.email ?? holder?.name)

const removedOf = (c) => c.organisations?.filter((o) => o.removed) ?? []

// firstNames returns the first names of a list, and the number of its other entries.
function firstNames(all) {
  const names = all.map((name) => shorten(name)).filter(Boolean).slice(0, NAMED)
  const others = all.length - names.length
  return names.length && others ? [...names, `+${others}`] : names
}

const organisationNames = (organisations = []) => firstNames(organisations.map((o) => o.name))

// namesOf returns what a connection or an integration is called: the provider and its qualifier, the account's own
// name, its holder and its organisations.
function namesOf(entry) {
  const details = new Set([entry.qualifier, entry.account_name, holderOf(entry), ...organisationNames(entry.organisations)])
  return [entry.name, ...details].filter(Boolean)
}

// named returns entries with their names, in order of those. An entry's id is added if nothing else tells it from another.
function named(entries) {
  const all = entries.map((entry) => ({ entry, names: namesOf(entry), key: namesOf(entry).join('\n') }))
  all.sort((a, b) => a.key.localeCompare(b.key))
  for (const [i, { entry, names, key }] of all.entries()) {
    if (key === all[i - 1]?.key || key === all[i + 1]?.key) names.push(idOf(entry).replace(/^acc_.*(?=.{4})/, ''))
  }
  return all
}

// needOf names the text that says why a connection needs a person. It returns undefined if it does not.
function needOf(c) {
  if (c.incident) return
  const needsReconnect = c.shared ? 'needsAdministrator' : c.entered ? 'needsCredentials' : 'needsConsent'
  if (c.state === 'needs_reauth') return needsReconnect
  if (removedOf(c).length) return organisationNames(removedOf(c)).length ? 'removed' : 'removedUnnamed'
  if (c.unusable) return c.unusable.remedy === 'reconnect' ? needsReconnect : 'unusable'
  if (c.credential_expires_at) return Date.parse(c.credential_expires_at) < Date.now() ? 'expired' : 'expires'
}

// reconnectHelps reports whether a connection needs a person, and a new link is what they can do.
const reconnectHelps = (c) => ![undefined, 'unusable'].includes(needOf(c))

// conditionOf returns what grantd-change reports the changes of.
const conditionOf = (c) => [c.state, ...c.missing_scopes ?? []].join(' ')

// initials draws a logo from a provider's name, which always gets the same colour.
function initials(name) {
  const [svg, text] = ['svg', 'text'].map((tag) => document.createElementNS('http://www.w3.org/2000/svg', tag))
  const hue = [...name].reduce((sum, c) => (sum * 31 + c.codePointAt()) % 360, 0)
  svg.style.background = `oklch(48% .11 ${hue})`
  svg.setAttribute('viewBox', '-18 -18 36 36')
  svg.part = svg.classList = 'logo'
  svg.ariaHidden = true
  text.textContent = name.split(' (')[0].split(/[^\p{L}\p{N}]+/u).map((word) => [...word][0]).filter(Boolean).slice(0, 2).join('').toUpperCase()
  svg.append(text)
  return svg
}

const logo = ({ name, logo_url: src }) => src ? part('img', 'logo', { src, alt: '', onerror() { this.replaceWith(initials(name)) } }) : initials(name)

// place puts a menu below its button, or above it if the window ends there.
function place(menu, button) {
  const { left, right, top, bottom } = button.getBoundingClientRect()
  const above = bottom + 160 > innerHeight
  const rightToLeft = button.matches(':dir(rtl)')
  menu.style.left = `${scrollX + (rightToLeft ? left : right)}px`
  menu.style.top = `${scrollY + (above ? top : bottom)}px`
  menu.style.translate = `${rightToLeft ? 0 : '-100%'} ${above ? '-100%' : 0}`
}

/**
 * An attempt is a link that the person has opened, in a popup or in place of the page. Either way, its result comes
 * from the API.
 *
 * @typedef {object} Attempt
 * @property {string} [id] the link's id
 * @property {{account?: string, integration?: string}} [target] what the person wanted to connect
 * @property {string} [account] the id of the link's account
 * @property {boolean} [wasActive] whether that account worked before
 * @property {number} [until] when the link expires
 * @property {object} [result] the final result, once it is known
 * @property {string} [said] identifies the last message about it
 * @property {boolean} [announced] whether the page has got its grantd-change
 */

// Without a popup the person leaves the page, and beside one they may reload it. So the tab's storage has the attempt,
// with the page's URL (href), the tenant, and whether the element was an alert. It stays there, because Back can lead to
// the provider once more.
const TRIP = 'grantd-trip'

// trip returns what the tab remembers, after storing a value if there is one. Browsers can forbid storage.
function trip(value) {
  try {
    if (value) sessionStorage.setItem(TRIP, JSON.stringify(value))
    return JSON.parse(sessionStorage.getItem(TRIP))
  } catch {
    return null
  }
}

// grantd sends the person back without the URL's fragment, and with these parameters in place of the page's own.
const RESULT = ['account', 'status', 'reason']

const hasResult = (query, tenant) => query.get('account')?.startsWith(tenant + '/') && ['success', 'denied', 'error'].includes(query.get('status'))

const isRecent = (attempt) => Date.now() < attempt.until + GRACE

let leaving = false // The page is being replaced, so the next one reports the attempt.

// comeBack returns the attempt for which the person has left this page, if there is one.
function comeBack() {
  const left = trip()
  if (!left || new URL(left.href).pathname !== location.pathname) return
  const isNewVisit = performance.getEntriesByType('navigation')[0]?.type === 'navigate'
  if (!isNewVisit || !hasResult(new URLSearchParams(location.search), left.tenant)) return isRecent(left) ? left : undefined
  restoreURL(left)
  return trip({ ...left, said: undefined }) // Each return gets a message, even the same one.
}

// restoreURL goes to the URL that the person has left. grantd's parameters stay unless the page has its own of the same
// name, because pages may read them.
function restoreURL({ href, tenant }) {
  const here = new URL(location)
  const to = new URL(href)
  const own = hasResult(to.searchParams, tenant) ? [] : RESULT.filter((name) => to.searchParams.has(name))
  if (own.length) {
    for (const name of RESULT) if (!own.includes(name) && here.searchParams.has(name)) to.searchParams.set(name, here.searchParams.get(name))
  } else {
    to.search = here.search
  }
  leaving = to.search !== here.search
  if (leaving || to.hash) location.replace(to)
}

// After a consent, grantd sends the person to the session's page_url with a code, which a session there confirms.
// The code stays in the URL until grantd has answered, so that it survives a reload and a sign-in.
const CODE = 'grantd_code'
const codeInURL = () => new URLSearchParams(location.search).get(CODE)
let code = globalThis.document && codeInURL() // A router may drop it before there is an element.
let reported // that code
const elements = new Set() // on the page

function removeCodeFromURL() {
  if (!codeInURL()) return
  const here = new URL(location)
  here.searchParams.delete(CODE)
  history.replaceState(history.state, '', here)
}

// This does not wait for an element, because the page may show none until it has its fragment again.
let brought = globalThis.document && comeBack() // until an element has taken it

let sheet // works under any Content-Security-Policy

// A server has no elements, so the import does nothing there.
class GrantdConnections extends (globalThis.HTMLElement ?? Object) {
  static observedAttributes = ['session', 'server', 'lang', 'heading-level']

  #search = part('input', 'search', { type: 'search', hidden: true, oninput: () => this.#filter() })
  #connectable = []
  #sections = ['attention', 'connected', 'available'].map((name) => ({
    name,
    element: part('div', `section ${name}`, { hidden: true }),
    heading: part('div', 'heading', { role: 'heading', tabIndex: -1 }),
    list: part('ul', 'list'),
    rows: [], // all of them, also those that the search hides
  }))
  #noMatch = part('p', 'no-match', { ariaLive: 'polite' })
  #status = part('p', 'status', { role: 'status' })
  #connections // as they are shown
  #session // the key with which they were loaded, and with which the person acts on them
  #owner // that session's tenant and user
  #drawn // from which data
  #attempts = [] // the newest is last
  #announced = new Set() // the accounts that have had a grantd-change since that one began
  #question // the open dialog about its failure
  #returned // whether the person has come back to the page since the last load
  #foreign // the code that the session could not confirm, and that session
  #draft // the account and the name of a rename that has failed
  #message // the nodes that say what has become of the last action
  #isBrief // whether the next load removes that message
  #problem // the name of the text that says why the list is not current; it hides the message
  #failures = 0 // of loads, in a row
  #refusals = 0 // of keys, in a row and without a click
  #expired // the key that was refused last, until a load succeeds
  #overdue // the timer that runs while the page may still renew the session unnoticed
  #renewal = Promise.withResolvers() // gets true at the next successful load
  #timer // of the next load
  #turn = 0 // of the newest request; answers to earlier ones are ignored

  constructor() {
    super()
    if (!sheet) (sheet = new CSSStyleSheet()).replaceSync(STYLE)
    const root = this.attachShadow({ mode: 'open' })
    root.adoptedStyleSheets = [sheet]
    for (const { element, heading, list } of this.#sections) element.append(heading, list)
    root.append(this.#search, ...this.#sections.map((s) => s.element), this.#noMatch, this.#status)
  }

  connectedCallback() {
    elements.add(this)
    addEventListener('focus', this.#back)
    addEventListener('pageshow', this.#back)
    document.addEventListener('visibilitychange', this.#back)
    this.#loadIn(0)
  }

  disconnectedCallback() {
    elements.delete(this)
    removeEventListener('focus', this.#back)
    removeEventListener('pageshow', this.#back)
    document.removeEventListener('visibilitychange', this.#back)
    clearTimeout(this.#timer)
    this.#turn++
  }

  attributeChangedCallback() {
    // A page may answer each grantd-expired with another bad key.
    if (this.isConnected) this.#loadIn(this.#refusals > 1 ? OFTEN : 0)
  }

  // The person may have closed the popup, whose pages hide that from their opener, or have gone back to this page.
  #back = (event) => {
    if (event.persisted === false) return // the first pageshow
    this.#returned = true
    this.#loadIn(200) // one request for several events
  }

  #loadIn(ms) {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => this.#load(), ms)
  }

  async #load() {
    clearTimeout(this.#timer)
    this.#timer = undefined
    const isUnwatched = document.hidden && !this.#expired // A popup can cover a page whose action waits for a session.
    if (isUnwatched || !this.isConnected) return
    const turn = ++this.#turn
    const session = this.getAttribute('session')
    if (!session) return this.#clear()
    try {
      const next = await this.#confirm(session)
      if (next) {
        leaving = true
        return location.replace(next)
      }
      const results = await this.#results(session) // first, so that the list has the account of a success
      const found = await this.#all(session, 'connections')
      const more = found.allow.includes('connect') ? await this.#all(session, 'integrations') : []
      if (turn !== this.#turn) return
      this.#accept(session, found.owner)
      this.#update(found, more, results)
    } catch (error) {
      if (turn !== this.#turn) return
      this.#loadFailed(session, error)
      if (error.status === 401) return this.#expire(session)
    }
    if (this.#timer) return // Something has asked for a load meanwhile.
    const isWaiting = this.#attempts.some((attempt) => !attempt.announced && Date.now() < attempt.until)
    const isRetry = this.#failures === 1 || this.#expired
    this.#loadIn(isWaiting || isRetry || this.#hasCodeFor(session) ? OFTEN : SELDOM)
  }

  // #accept notes that a session works, so that waiting actions continue. Nothing carries over to another customer.
  #accept(session, owner) {
    if (session === this.#session) owner = this.#owner // Nodes of 1.4.0 do not name it.
    if (this.#connections && owner !== this.#owner) {
      this.#connections = this.#message = this.#draft = undefined
      this.#attempts = []
      for (const dialog of this.shadowRoot.querySelectorAll('dialog')) dialog.close()
    }
    this.#session = session
    this.#owner = owner
    this.#failures = this.#refusals = 0
    clearTimeout(this.#overdue)
    this.#expired = this.#overdue = this.#problem = undefined
    this.#renewal.resolve(true)
    this.#renewal = Promise.withResolvers()
  }

  // #loadFailed overlooks a single failure, unless the list may be another customer's.
  #loadFailed(session, error) {
    this.#warn(error)
    this.#failures++
    const isOtherSession = session !== this.#session
    const problem = this.#problem
    if (isOtherSession) this.#clear()
    if (isOtherSession || this.#failures > 1 && error.status !== 401) this.#setProblem(problem ?? 'failed')
  }

  // #expire asks the page for a new session, once for each key. If none comes, a click asks again.
  #expire(session, isClick) {
    const isAsked = session === this.#expired && (this.#overdue || !isClick)
    if (isAsked) return
    this.#expired = session
    this.#refusals = isClick ? 1 : this.#refusals + 1
    this.#overdue ??= setTimeout(() => {
      this.#overdue = undefined
      this.#setProblem('sessionExpired')
    }, RENEWAL)
    if (session === this.getAttribute('session')) this.#tell('grantd-expired')
  }

  // #act sends the request of a click. If the session has expired, it sends it again with the same customer's next
  // session. It calls onOverdue if the page is slow to renew the session.
  async #act(method, path, body, onOverdue) {
    const session = this.#session
    const owner = this.#owner
    try {
      return await this.#call(session, method, path, body)
    } catch (error) {
      if (error.status !== 401) throw error
      const isRenewed = session !== this.#session || await this.#awaitRenewal(session, onOverdue)
      if (!isRenewed || owner !== this.#owner) throw error
      return this.#call(this.#session, method, path, body)
    }
  }

  async #awaitRenewal(session, onOverdue) {
    const { promise, resolve } = Promise.withResolvers()
    const timers = [setTimeout(() => onOverdue?.(), RENEWAL), setTimeout(resolve, TIMEOUT, false)]
    this.#renewal.promise.then(resolve)
    this.#expire(session, true)
    return promise.finally(() => timers.forEach((timer) => clearTimeout(timer)))
  }

  #hasCodeFor(session) {
    return code && this.#foreign !== code + session
  }

  // #reportForeignCode tells the person that no element can confirm their code.
  #reportForeignCode() {
    const mayConfirm = (element) => element.getAttribute('session') && element.#hasCodeFor(element.getAttribute('session'))
    if (!code || code === reported || [...elements].some(mayConfirm)) return
    reported = code
    this.#say('notYet', [], this.#text('startAgain'))
  }

  // #confirm confirms the link whose code the person has brought, and returns the URL at which they go on, if any.
  // It throws if grantd has to be asked again.
  async #confirm(session) {
    code = codeInURL() ?? code
    if (!this.#hasCodeFor(session)) return
    const result = await this.#call(session, 'POST', 'links:confirm', { code }).catch((error) => {
      if (error.code === 'wrong_user') return { status: 'error', reason: error.code }
      if (![400, 404].includes(error.status)) throw error
      this.#warn(error)
      this.#foreign = code + session // Another element may have the session for it.
    })
    if (result?.status === 'pending') throw new Error('The account is not stored yet.')
    removeCodeFromURL()
    if (!result) return
    code = undefined
    if (result.return_url) return result.return_url
    this.#begin({ target: brought?.target, result })
  }

  #begin(attempt) {
    this.#attempts = [...this.#attempts, attempt].slice(-FOLLOWED)
    this.#announced.clear()
  }

  // #results returns what has become of each attempt. A result is undefined if grantd does not say.
  async #results(session) {
    const ask = (attempt) => {
      if (attempt.result) return attempt.result
      const isOpen = attempt.id && (!attempt.said || isRecent(attempt))
      return isOpen ? this.#call(session, 'GET', 'links/' + encodeURIComponent(attempt.id)).catch(() => {}) : undefined
    }
    const results = new Map(await Promise.all(this.#attempts.map(async (attempt) => [attempt, await ask(attempt)])))
    const left = brought
    const isAlone = elements.size === 1
    if (!left || !isAlone && left.alert !== this.#isSet('alert')) return results
    // Of several elements, the attempt belongs to one whose session can read its link.
    const result = await ask(left)
    if (!brought || leaving || !isAlone && !result) return results
    brought = undefined
    this.#attempts.unshift(left)
    this.#returned = true
    return results.set(left, result)
  }

  async #all(session, what) {
    const found = []
    let page
    do {
      page = await this.#call(session, 'GET', `${what}?limit=1000&cursor=${encodeURIComponent(page?.next_cursor ?? '')}`)
      found.push(...page[what])
    } while (page.next_cursor)
    return Object.assign(found, { allow: page.allow ?? [], pageConfirms: page.page_confirms, owner: `${page.tenant}/${page.user ?? ''}` })
  }

  // #server is the base of the calls' URLs.
  get #server() {
    return this.getAttribute('server')?.trim().replace(/\/*$/, '/') ?? import.meta.url
  }

  async #call(session, method, path, body) {
    const answer = await fetch(new URL('v1/session/' + path, this.#server), {
      method,
      headers: { Authorization: 'Bearer ' + session, 'Accept-Language': this.#language, ...body && { 'Content-Type': 'application/json' } },
      body: body && JSON.stringify(body),
      signal: AbortSignal.timeout(TIMEOUT),
    })
    if (answer.status === 204) return
    const value = await answer.json()
    if (!answer.ok) throw Object.assign(new Error(value.detail), { status: answer.status, code: value.code })
    return value
  }

  #tell(event, detail) {
    this.dispatchEvent(new CustomEvent(event, { detail, bubbles: true, composed: true }))
  }

  get #language() {
    const wanted = (this.closest('[lang]')?.lang || navigator.language).slice(0, 2).toLowerCase()
    return LANGUAGES.includes(wanted) ? wanted : 'en'
  }

  #text(name) {
    return TEXTS[name].split('|')[LANGUAGES.indexOf(this.#language)]
  }

  // #date writes a day in the component's language, and as people in the browser's region do.
  #date(time) {
    const locale = navigator.language.startsWith(this.#language) ? undefined : this.#language
    return new Date(time).toLocaleDateString(locale, { dateStyle: 'medium' })
  }

  // #phrase returns the nodes of a text, with names in place of {name}.
  #phrase(text, names) {
    return this.#text(text).split(/({name})/).flatMap((piece) => piece === '{name}' ? isolated(names) : piece)
  }

  // #say shows what has become of an action.
  #say(text, about = [], ...more) {
    this.#message = [...isolated(about), about.length ? ': ' : '', this.#text(text), more.length ? ' ' : '', ...more]
    this.#isBrief = false
    if (!this.#problem) this.#status.replaceChildren(...this.#message)
  }

  // #setProblem shows a problem, or else the message. Screen readers read each change, so it avoids needless ones.
  #setProblem(problem) {
    this.#problem = problem
    const reload = problem === 'sessionExpired' ? [' ', part('button', 'button', { onclick: () => location.reload() }, this.#text('reload'))] : []
    const nodes = problem ? [this.#text(problem), ...reload] : this.#message ?? []
    const text = nodes.map((node) => node.textContent ?? node).join('')
    if (text !== this.#status.textContent) this.#status.replaceChildren(...nodes)
  }

  // #signInAs returns the nodes that say whose account a connection is, if the person signs in to reconnect it.
  #signInAs(c) {
    return c && holderOf(c) && !c.entered ? this.#phrase('signInAs', [holderOf(c)]) : []
  }

  #isSet(attribute) {
    return this.hasAttribute(attribute) && this.getAttribute(attribute) !== 'false'
  }

  #warn(error) {
    console.warn(`grantd-connections: server "${this.#server}":`, error.message)
  }

  // #failed says that the action with a label has failed. Waiting does not help against a refusal.
  #failed(error, label) {
    this.#warn(error)
    if (error.status === 404) return this.#loadIn(0) // the row is out of date
    const isRefusal = [400, 403].includes(error.status)
    this.#say('failed', label ? [label] : [], ...isRefusal ? [this.#text('support')] : [])
  }

  #clear() {
    this.#drawn = this.#message = undefined
    this.#search.value = ''
    this.#setProblem(undefined)
    this.#question?.close()
    this.#fill([], [], [])
  }

  // #update shows a new list and the results of the attempts, and then tells the page what has changed.
  #update(found, more, results) {
    const before = new Map(this.#connections?.map((c) => [c.account, conditionOf(c)]))
    const changed = new Set(found.filter((c) => before.has(c.account) && before.get(c.account) !== conditionOf(c)))
    this.#connections = found
    this.#connectable = more
    const data = JSON.stringify([found, found.map(needOf), more, found.allow, this.#language, this.getAttribute('heading-level')])
    if (data !== this.#drawn) this.#draw(found, more)
    this.#drawn = data
    if (this.#isBrief) this.#message = undefined
    this.#setProblem(undefined)
    for (const attempt of this.#attempts.filter((attempt) => results.has(attempt))) {
      const connected = this.#follow(attempt, results.get(attempt))
      // The list can show a success before its link does.
      if (connected && !attempt.announced && !this.#announced.has(connected.account)) changed.add(connected)
      attempt.announced ||= Boolean(connected)
      if (attempt.href && trip()?.id === attempt.id) trip(attempt)
    }
    this.#returned = false
    this.#reportForeignCode()
    for (const c of changed) {
      this.#announced.add(c.account)
      this.#tell('grantd-change', c)
    }
  }

  // #follow tells the person what is new about an attempt, and returns the connection if it has succeeded. They can
  // try again with the same link after a failure, so only a success is final.
  #follow(attempt, result) {
    const account = result?.account?.split('/')[1] ?? attempt.account
    const c = this.#connections.find((o) => o.account === account)
    const isActive = c?.state === 'active'
    // Without a result, as for a link that grantd has forgotten, the account may still show a success.
    const isSuccess = result ? result.status === 'success' : isActive && !attempt.wasActive
    const isNewest = attempt === this.#attempts.at(-1)
    if (isSuccess && isActive) { // A node's list can lag behind.
      attempt.result = { status: 'success', account: '/' + account }
      const text = c.missing_scopes ? 'partly' : 'works'
      if (this.#isNews(attempt, text)) {
        this.#say(text, namesOf(c))
        this.#returned = false // from this popup, and not from a newer one
      }
      return c
    }
    if (isSuccess || !isNewest || !result && attempt.said) return
    if (result && result.status !== 'pending') {
      this.#reportFailure(attempt, result, c)
    } else if (this.#returned || attempt.said) {
      const text = this.#returned || attempt.said === 'notYet' ? 'notYet' : 'continueThere'
      if (this.#isNews(attempt, text)) this.#say(text)
    }
  }

  // #isNews reports whether a message differs from the last one about an attempt, and then puts that one aside.
  #isNews(attempt, said) {
    if (said === attempt.said) return false
    attempt.said = said
    this.#question?.close()
    return true
  }

  #reportFailure(attempt, { status, reason = status, approval, signed_in_as: refused }, c) {
    const approvalText = approval?.reported_at ? 'approvalReported' : approval?.required ? 'approvalRequired' : undefined
    if (!this.#isNews(attempt, `${reason} ${approvalText}`)) return
    if (reason === 'already_connected' && attempt.target) return this.#offerForDuplicate(attempt.target, c)
    if (reason === 'other_identity' && c) return this.#offerAnotherTry(c, refused)
    const mayAsk = approval && !approval.reported_at
    const texts = approvalText ? [approvalText] : textsFor(reason).filter((text) => !mayAsk || text !== 'startAgain')
    const sentences = texts.flatMap((text, i) => [i ? ' ' : '', ...this.#phrase(text, [shorten(reason)])])
    const ask = mayAsk ? [part('button', 'button', { onclick: () => this.#offerApproval(approval) }, this.#text('askAdministrator'))] : []
    this.#say('notYet', [], ...sentences, ...ask)
  }

  // #offerApproval shows the link that the person forwards. Only secure pages can use the clipboard.
  #offerApproval({ url, expires_at: until }) {
    const title = this.#text('askAdministrator')
    const link = part('input', 'input', { value: url, readOnly: true, ariaLabel: title, onfocus: () => link.select() })
    const expiry = part('span', 'detail', {}, this.#text('expires').replace('{date}', this.#date(until)))
    const copy = navigator.clipboard && part('button', 'button main-button', { onclick: () => navigator.clipboard.writeText(url).catch((error) => this.#warn(error)) }, this.#text('copy'))
    this.#dialog([title], [this.#text('forward'), link, expiry], [copy])
  }

  // #offerForDuplicate lets the person choose what to do about an account that they have connected before. If that
  // has stopped working, they probably meant to reconnect it.
  #offerForDuplicate(target, existing) {
    const names = existing ? namesOf(existing) : []
    this.#say('duplicate', names)
    const choices = [['chooseAnother', { ...target, choose_account: true }]]
    const breaksExisting = this.#connectable.find((o) => o.integration === target.integration)?.ends_earlier_tokens
    if (target.integration && !breaksExisting) choices.unshift(['addAnyway', { ...target, on_duplicate: 'add' }])
    if (existing?.can_reconnect && reconnectHelps(existing)) choices.push(['reconnect', { account: existing.account }])
    this.#offer('duplicate', isolated(names), choices)
  }

  #offerAnotherTry(c, refused) {
    const names = namesOf(c).filter((name) => name !== holderOf(c) || c.entered) // The advice has the holder.
    this.#say('notYet', names, ...this.#signInAs(c))
    const signedInAs = refused && make('div', {}, ...this.#phrase('signedInAs', [shorten(refused)]))
    const content = [make('div', {}, ...isolated(names)), signedInAs, ...this.#signInAs(c), make('div', {}, this.#text('takingOver'))]
    this.#offer('otherAccount', content, [['tryAgain', { account: c.account, choose_account: true }]])
  }

  // #offer opens a dialog in which each button makes another link. The last one is the main button.
  #offer(title, content, choices) {
    const buttons = choices.map(([text, { account, integration, ...options }], i) => {
      const onclick = () => this.#connect({ account, integration }, this.#text(text), options)
      return part('button', i === choices.length - 1 ? 'button main-button' : 'button', { onclick }, this.#text(text))
    })
    this.#question = this.#dialog([this.#text(title)], content, buttons)
    this.#question.classList.add('question')
  }

  // #dialog opens a modal dialog, which each of its buttons closes.
  #dialog(title, content, buttons) {
    const cancel = part('button', 'button', { type: 'button', onclick: () => dialog.close() }, this.#text('cancel'))
    const form = make('form', { method: 'dialog' }, make('b', {}, ...title), make('p', {}, ...content), make('div', { className: 'buttons' }, cancel, ...buttons))
    const dialog = part('dialog', 'dialog', { ariaLabel: form.firstChild.textContent }, form)
    dialog.addEventListener('close', () => dialog.remove())
    this.shadowRoot.append(dialog)
    dialog.showModal()
    return dialog
  }

  #draw(found, more) {
    const focused = this.shadowRoot.activeElement?.dataset.row
    const wasMenu = this.shadowRoot.activeElement?.matches('.menu-button, .menu-item')
    const sorted = named(found).sort((a, b) => !b.entry.shared - !a.entry.shared)
    const rows = (wanted) => sorted.filter(({ entry }) => wanted(entry)).map(({ entry, names }) => this.#connectionRow(entry, names, found.allow))
    this.#fill(
      rows(needOf),
      found.length ? rows((c) => !needOf(c)) : [part('li', 'empty', {}, this.#text('none'))],
      named(more).map(({ entry, names }) => this.#integrationRow(entry, names)),
    )
    if (focused) this.#focus(focused, wasMenu)
  }

  // #fill gives each section its rows.
  #fill(...rows) {
    for (const [i, section] of this.#sections.entries()) {
      section.rows = rows[i]
      section.heading.textContent = section.list.ariaLabel = this.#text(section.name)
      section.heading.ariaLevel = this.getAttribute('heading-level') ?? 2
    }
    this.#search.placeholder = this.#search.ariaLabel = this.#text('search')
    this.#search.hidden = rows.flat().length < MANY && !this.#search.value
    this.#filter()
  }

  // #filter shows the rows that have all words of the search, and the sections that have such rows.
  #filter() {
    const words = fold(this.#search.value).split(/\s+/).filter(Boolean)
    for (const { element, list, rows } of this.#sections) {
      list.replaceChildren(...rows.filter((row) => words.every((word) => row.dataset.words?.includes(word))))
      element.hidden = !list.children.length
    }
    this.#noMatch.textContent = words.length && this.#sections.every((s) => s.element.hidden) ? this.#text('noMatch') : ''
  }

  #connectionRow(c, names, allow) {
    const need = needOf(c)
    const name = names.join(', ')
    // In a user's session, the tenant's shared accounts can be seen but not changed.
    const changes = c.shared ? [] : ['rename', 'disconnect'].filter((action) => allow.includes(action))
    const offersReconnect = (reconnectHelps(c) || c.incident || c.missing_scopes) && c.can_reconnect && !c.shared
    const reconnect = (label) => this.#connect({ account: c.account }, label)
    if (c.entered && c.can_reconnect && !c.shared && !offersReconnect) changes.unshift('replace') // People rotate keys that work.
    return this.#row(c, names, c.shared && this.#text('shared'), [
      this.#state(c, need),
      offersReconnect && this.#button(need ? 'button main-button' : 'button', 'reconnect', name, reconnect),
      ...changes.length ? this.#menu(name, changes, (action, label) => action === 'replace' ? reconnect(label) : this.#change(c, names, action, label)) : [],
    ])
  }

  #state(c, need) {
    if (c.incident) return part('span', 'state retrying', { className: 'state retrying remark' }, this.#text('retrying'))
    if (c.missing_scopes && !need) return part('span', 'state missing', { className: 'state missing remark' }, ...this.#phrase('missing', firstNames(c.missing_scopes)))
    if (need === 'removed') return part('span', 'state', { className: 'state removed' }, ...this.#phrase(need, organisationNames(removedOf(c))))
    return part('span', 'state', {}, this.#text(need ?? 'works').replace('{date}', () => this.#date(c.credential_expires_at)))
  }

  #integrationRow(entry, names) {
    return this.#row(entry, names, entry.description, [
      this.#button('button main-button', 'connect', names.join(', '), (label) => this.#connect({ integration: entry.integration }, label)),
    ])
  }

  // #row returns the row of a connection or an integration.
  #row(entry, [name, ...details], description, controls) {
    const row = part('li', 'row', {}, logo(entry), make('div', { className: 'about' },
      part('div', 'name', {}, make('bdi', {}, name)),
      details.length && part('div', 'detail', {}, ...isolated(details, ' · ')),
      description && part('div', 'description', {}, make('bdi', {}, description)),
    ), ...controls)
    const unshortened = [entry.holder?.email, entry.holder?.name, ...entry.organisations?.map((o) => o.name) ?? []]
    row.dataset.words = fold([name, ...details, description || '', ...unshortened].join(' '))
    for (const button of row.querySelectorAll('button')) button.dataset.row = entry.account ?? '/' + entry.integration
    return row
  }

  // #button returns a button whose label tells screen readers which row it is about.
  #button(parts, text, about, act) {
    const ariaLabel = `${this.#text(text)}: ${about}`
    const onclick = (event) => {
      if (event.detail < 2) act(ariaLabel) // A double click would open two popups.
    }
    return part('button', parts, { ariaLabel, onclick }, this.#text(text))
  }

  // #menu returns a button, and the menu with the less usual actions that it opens.
  #menu(about, actions, act) {
    const menu = part('div', 'menu', { popover: 'auto' }, ...actions.map((action) => this.#button('menu-item', action, about, (label) => {
      menu.hidePopover()
      act(action, label)
    })))
    const button = part('button', 'button menu-button', { ariaLabel: `${this.#text('more')}: ${about}`, popoverTargetElement: menu })
    menu.addEventListener('beforetoggle', () => place(menu, button))
    return [button, menu]
  }

  // #focus returns to a row's menu button or main button after the rows were drawn. If that has gone, the
  // row's other button gets the focus, or else the heading of the connections.
  #focus(row, menu) {
    const visible = (element) => element.checkVisibility()
    const buttons = [...this.shadowRoot.querySelectorAll('.row > button')].filter((b) => b.dataset.row === row && visible(b))
    const [attention, connected, available] = this.#sections.map((s) => s.heading)
    const target = buttons.at(menu ? -1 : 0) ?? [connected, attention, available, this.#search].find(visible)
    target?.focus()
  }

  // #change renames or disconnects an account after the person has confirmed it.
  async #change(c, names, action, label) {
    const ends = action === 'disconnect'
    const owner = this.#owner
    const value = this.#draft?.account === c.account ? this.#draft.name : c.account_name ?? ''
    const input = ends ? this.#text('accessEnds') : part('input', 'input', { value, maxLength: 80, dir: 'auto', ariaLabel: label })
    const dialog = this.#dialog([this.#text(action) + ': ', ...isolated(names)], [input], [part('button', 'button main-button', { value: 'yes' }, this.#text(action))])
    await new Promise((resolve) => { dialog.onclose = resolve })
    this.#focus(c.account, true)
    this.#draft = undefined
    if (!dialog.returnValue) return
    try {
      const renamed = await this.#act(ends ? 'DELETE' : 'PATCH', 'connections/' + encodeURIComponent(c.account), ends ? undefined : { name: input.value })
      await this.#load()
      this.#say(ends ? 'disconnected' : 'renamed', ends ? names : namesOf(renamed))
      this.#isBrief = true
      if (ends) this.#tell('grantd-change', { ...c, state: 'disconnected' })
    } catch (error) {
      if (owner !== this.#owner) return this.#failed(error) // without the names of the other customer's account
      if (!ends) this.#draft = { account: c.account, name: input.value }
      this.#failed(error, label)
    }
  }

  async #connect(target, label, choice) {
    // Browsers allow a new window only in the click itself. On a phone, or if they block it,
    // the person authorises in this window.
    let popup = matchMedia('(pointer: coarse)').matches ? null : open('', '', 'popup,width=560,height=760')
    const closePopup = () => { // An empty popup would cover the request to reload.
      popup?.close()
      popup = null
    }
    const owner = this.#owner
    const existing = this.#connections.find((c) => c.account === target.account)
    try {
      const link = await this.#link({ ...target, ...this.#options(target), ...choice }, () => popup, closePopup)
      const [tenant, account] = link.account.split('/')
      const attempt = { id: link.id, target, account, wasActive: existing?.state === 'active', until: Date.parse(link.expires_at) }
      this.#begin(attempt)
      trip(Object.assign(attempt, { href: location.href, tenant, alert: this.#isSet('alert') }))
      this.#returned = false
      this.#loadIn(OFTEN)
      if (popup) {
        popup.location = link.url
        return this.#say('continueThere', [], ...this.#signInAs(existing))
      }
      location.assign(link.url)
    } catch (error) {
      closePopup()
      this.#failed(error, owner === this.#owner && label)
    }
  }

  // #options returns the fields of a link that the attributes ask for.
  #options({ integration }) {
    const policy = this.getAttribute('duplicates')
    return {
      ...integration && { on_duplicate: ['add', 'reconnect'].includes(policy) ? policy : 'refuse' },
      ...this.#isSet('choose-organisation') && { choose_organisation: true },
      ...this.#isSet('omit-hint') && { omit_hint: true },
    }
  }

  // #link makes a link for a popup, or one that leads back to this page. If the integration's return_origins
  // lack this page, the person must come back by themselves.
  async #link(fields, hasPopup, onOverdue) {
    const confirms = this.#connections.pageConfirms // Nodes of 1.4.0 refuse that field, and never ask for it.
    const create = (more) => this.#act('POST', 'links', { ...fields, ...more, confirms }, onOverdue)
    if (hasPopup()) {
      const link = await create({ popup: true })
      if (hasPopup()) return link
    }
    try {
      return await create({ return_url: location.href.split('#')[0] })
    } catch (error) {
      if (error.status !== 400) throw error
      this.#warn(error)
      return create()
    }
  }
}

if (globalThis.customElements && !customElements.get('grantd-connections')) customElements.define('grantd-connections', GrantdConnections)
