package products

import (
	"crypto/rand"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strings"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

func wordPress() product {
	const users = "/blog/wp-json/wp/v2/users/"
	var admin string
	keysOf := func(s *site, person string) string {
		return users + s.Call(admin, "GET", users+"?slug="+person, nil).Field("0.id") + "/application-passwords"
	}
	return product{
		Name:  "WordPress",
		Entry: "wordpress-key",
		// Debian 12 keeps only its newest patch of 6.1. The packages are only unpacked, because they would bring Apache.
		Install: `apt-get download 'wordpress=6.1.*' php8.2-mysql
			for package in *.deb; do dpkg -x "$package" .; done
			mv usr/lib/php/*/mysql*.so .
			rm usr/share/wordpress/wp-config.php`,
		Start: func(s *site) string {
			version, key := startWordPress(s)
			admin = basic("root", key)
			return version
		},
		AddPerson: func(s *site, person string) {
			s.Call(admin, "POST", users, url.Values{"username": {person}, "email": {person + "@acme.example"}, "password": {password}})
		},
		Enter: func(s *site, person string) url.Values {
			key := s.Call(admin, "POST", keysOf(s, person), url.Values{"name": {rand.Text()}}).Field("password")
			return url.Values{"host": {s.URL + "/blog/wp-admin/profile.php"}, "username": {person}, "password": {key}}
		},
		Read:      "/wp/v2/users/me?_fields=name",
		Forbidden: "/wp/v2/settings",
		List:      "/wp/v2/search?per_page=1&_fields=title",
		Accepts: func(s *site, token wire.Token) bool {
			return s.Try(basic(token.Username, token.Password.Reveal()), "GET", users+"me", nil).Status == http.StatusOK
		},
		Revoke: func(s *site, a account) { s.Call(admin, "DELETE", keysOf(s, a.Person), nil) },
		Lacks:  keysLack(map[string]string{stepExpiry: "application passwords do not expire"}),
		More: []step{
			mistyped("password"),
			{Name: "another site on the host", Run: staysBelowThePath},
			{Name: "public content", Run: isNotMisledByPublicContent},
		},
	}
}

const (
	wordPressConfig = `<?php
		const DB_NAME = 'site', DB_USER = 'root', DB_PASSWORD = '', DB_HOST = 'localhost:%s';
		const WP_HOME = '%s/blog', WP_SITEURL = WP_HOME;
		const WP_HTTP_BLOCK_EXTERNAL = true, DISABLE_WP_CRON = true, AUTOMATIC_UPDATER_DISABLED = true;
		function wp_mail() {}
		$_SERVER['HTTPS'] = 'on';
		$table_prefix = 'wp_';
		require ABSPATH . 'wp-settings.php';`
	wordPressSetup = `<?php
		const WP_INSTALLING = true;
		require 'www/blog/wp-load.php';
		require ABSPATH . 'wp-admin/includes/upgrade.php';
		wp_install('Acme', 'root', 'root@acme.example', false);
		update_option('permalink_structure', '/%postname%/');
		delete_option('rewrite_rules');
		[$key] = WP_Application_Passwords::create_new_application_password(1, ['name' => 'driver']);
		file_put_contents('installed', "$wp_version $key");`
)

// startWordPress serves a site below /blog. key is the application password of its administrator.
func startWordPress(s *site) (version, key string) {
	s.Run("mkdir", "www")
	s.Run("cp", "-R", s.Programs+"/usr/share/wordpress", "www/blog")
	s.Write("www/blog/wp-config.php", fmt.Sprintf(wordPressConfig, startMariaDB(s), s.URL))
	ini := s.Write("php.ini", fmt.Sprintf("extension=%s/mysqlnd.so\nextension=%[1]s/mysqli.so\nextension=ctype\ndisplay_errors=off\nlog_errors=on\n", s.Programs))
	s.Run("php", "-n", "-c", ini, s.Write("setup.php", wordPressSetup))
	s.Serve("/blog/wp-json/", "php", "-n", "-c", ini, "-S", s.Addr, "-t", "www")
	installed, err := os.ReadFile(s.Folder.Path("installed"))
	rig.MustDo(s.T, err)
	version, key, _ = strings.Cut(string(installed), " ")
	return version, key
}

func staysBelowThePath(r *run) {
	r.mustCall(r.first, "/https://{host}/blog/wp-json"+r.product.Read)
	if answer := r.call(r.first, "/https://{host}/wp-json"+r.product.Read); answer.Status != http.StatusBadRequest {
		r.T.Errorf("the proxy does not refuse the address: %v", answer)
	}
}

func isNotMisledByPublicContent(r *run) {
	a := r.newAccount()
	r.do("revoke the credential of "+a.Person, func() { r.product.Revoke(r.site, a) })
	r.mustCall(a, "/wp/v2/posts?_fields=title")
	r.expectDead(a)
	r.call(a, "/wp/v2/posts?context=edit").Find("(rest_forbidden_context)")
}
