package keys

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/localnode"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/operations/apply"
	"github.com/grantd/grantd/internal/serving/signin"
	"github.com/grantd/grantd/internal/util/time/retry"
	"github.com/grantd/grantd/wire"
)

const (
	previousAdminKeyID = "admin-previous"
	// auditDelay is more than nodes gather entries before they write them to the audit log.
	auditDelay = time.Second
)

type traceFlags struct {
	filter              client.TraceFilter
	since               string
	keep                []string
	delete, yes, asJSON bool
}

func keysTrace() command.Command {
	var o traceFlags
	return command.Command{
		Name:  "trace",
		Args:  []string{"ID"},
		Short: "show what an API key has left behind, also through keys that it made, and end that with --end",
		Long: `ID is the id of a key, which may have been deleted, or person:ADDRESS for somebody who has signed in
to the dashboard. The command needs an operator key.

It lists the API keys, webhooks and open links that the key has made or given their secret or URL,
and then what the audit log has of all these keys. --end deletes the objects of the first list. It
leaves the traced key itself, so delete or rotate that first.

The command reads the whole period, which can take minutes. If a part of it cannot be read, the
command shows and ends what it has found, and then fails.`,
		Flags: func(fs *pflag.FlagSet) {
			flags.NonEmpty(fs, &o.since, "since", "trace only what the key did from this `time` on, or since this long ago: 2026-01-31T08:00:00Z or 7d")
			fs.BoolVar(&o.filter.Previous, "previous", false, "trace only the values that the key had before its present one")
			fs.BoolVar(&o.delete, "end", false, "delete the keys and webhooks, and cancel the links")
			flags.Objects(fs, &o.keep, "keep", "`object` that --end leaves, as the list names it, such as keys/worker. Can be repeated")
			flags.Yes(fs, &o.yes)
			flags.JSON(fs, &o.asJSON)
		},
		Call: o.run,
	}
}

func (o *traceFlags) run(ctx context.Context, in *command.Input, api *client.Client) (err error) {
	id := in.Arg()
	switch {
	case strings.HasPrefix(id, "gk_") || strings.HasPrefix(id, "gt_"):
		return command.Usagef("name the key by its id, and not by its value; the id of gk_ID_SECRET is ID")
	case o.delete && id == localnode.AdminKeyID && o.since == "":
		return command.Usagef("nearly everything comes from the admin key; with --end, name the time of the leak with --since")
	case !o.delete && len(o.keep) > 0:
		return command.Usagef("--keep needs --end")
	}
	if o.filter.Since, err = command.PastTime("--since", o.since, time.Now()); err != nil {
		return err
	}
	retry.Sleep(ctx, auditDelay)
	trace, err := o.trace(ctx, in, api)
	if client.CodeOf(err) == wire.CodeNotFound {
		return fmt.Errorf("the node may be of a version that cannot trace keys: %w", err)
	} else if err != nil {
		return err
	}
	if err := o.print(in, trace); err != nil {
		return err
	}
	in.Warn(trace.Warnings)
	err = o.sayWhetherItWorks(ctx, in, api, trace)
	if err == nil && o.delete {
		err = o.deleteAll(ctx, in, api, trace.Objects)
	}
	if err == nil && trace.Incomplete {
		return errIncompleteTrace
	}
	return err
}

var errIncompleteTrace = errors.New("the result is incomplete: the key may have done more than the trace shows")

func (o *traceFlags) trace(ctx context.Context, in *command.Input, api *client.Client) (wire.KeyTrace, error) {
	bar := in.Progress()
	defer bar.Stop()
	return api.TraceKeyFully(ctx, in.Arg(), o.filter, func(percent int) { bar.Say("reading the audit log: %d%%", percent) })
}

func tracedName(o wire.TracedObject) string { return o.Kind + "/" + o.ID }

func (o *traceFlags) print(in *command.Input, trace wire.KeyTrace) error {
	if o.asJSON {
		return output.JSON(in.Stdout, trace)
	}
	if len(trace.Objects) == 0 {
		fmt.Fprintln(in.Stdout, "No API key, webhook or open link is known to come from it.")
	} else {
		objects := output.NewTable(in.Stdout, "OBJECT", "BY", "AT", "DETAIL")
		for _, object := range trace.Objects {
			objects.Row(tracedName(object), object.By, output.Time(object.At), object.Detail)
		}
		if err := objects.Flush(); err != nil {
			return err
		}
	}
	if len(trace.Actions) == 0 {
		return nil
	}
	fmt.Fprintln(in.Stdout, "\nIn the audit log:")
	actions := output.NewTable(in.Stdout, "FIRST", "LAST", "BY", "REQUEST", "OBJECT")
	for _, a := range trace.Actions {
		actions.Row(output.Time(a.FirstAt), output.Time(a.LastAt), a.By, a.Request, a.Object)
	}
	return actions.Flush()
}

// sayWhetherItWorks warns if the traced key can still make more, or if its id may be mistyped.
func (o *traceFlags) sayWhetherItWorks(ctx context.Context, in *command.Input, api *client.Client, trace wire.KeyTrace) error {
	if _, ok := signin.PersonID(in.Arg()); ok {
		return nil
	}
	id, _, _ := strings.Cut(in.Arg(), ".") // A minted key is traced as its parent.
	if id == localnode.AdminKeyID {
		if k, err := api.Key(ctx, previousAdminKeyID); err == nil && k.ExpiresAt.After(time.Now()) {
			in.Warn([]string{"The previous admin key works until " + output.Time(k.ExpiresAt) + ". End it with: grantd keys delete " + k.ID})
		}
		return nil
	}
	k, err := api.Key(ctx, id)
	switch {
	case client.CodeOf(err) == wire.CodeNotFound:
		if len(trace.Objects)+len(trace.Actions) == 0 {
			in.Warn([]string{"No key has this id now, and nothing was found. Check the period, and that it is the key's id and not its name. If the key was pruned and has leaked, withdraw its value with grantd keys delete."})
		}
	case err != nil:
		return err
	case !k.ExpiresAt.IsZero() && k.ExpiresAt.Before(time.Now()):
	case k.Previous != nil && k.Previous.ExpiresAt.After(time.Now()):
		in.Warn([]string{"The previous value of the key works until " + output.Time(k.Previous.ExpiresAt) + ". End it with: grantd keys put " + k.ID + " --overlap 0s"})
	case !o.filter.Previous:
		in.Warn([]string{"The present value of the key " + k.ID + " still works."})
	}
	return nil
}

// toDelete returns the objects that are not kept. What a kept key has made is kept with it.
func (o *traceFlags) toDelete(objects []wire.TracedObject) (all []wire.TracedObject) {
	kept := make(map[string]bool)
	for _, object := range objects {
		if slices.Contains(o.keep, tracedName(object)) || kept[wire.TracedKeys+"/"+object.By] {
			kept[tracedName(object)] = true
		} else {
			all = append(all, object)
		}
	}
	return all
}

// deleteAll deletes the objects that the user has seen, and then checks that no others have come meanwhile.
func (o *traceFlags) deleteAll(ctx context.Context, in *command.Input, api *client.Client, listed []wire.TracedObject) error {
	for _, name := range o.keep {
		if !slices.ContainsFunc(listed, func(object wire.TracedObject) bool { return tracedName(object) == name }) {
			return command.Usagef("--keep %s names no object of the list, so nothing was ended", name)
		}
	}
	objects := o.toDelete(listed)
	if len(objects) == 0 {
		return nil
	}
	if i := slices.IndexFunc(objects, func(object wire.TracedObject) bool { return object.Caller }); i >= 0 {
		return command.Usagef("this command runs with %s, so nothing was ended; use another key, or spare it with --keep", tracedName(objects[i]))
	}
	if err := in.Confirm(o.yes, fmt.Sprintf("End %d of these objects? Programs that use them stop working at once.", len(objects))); err != nil {
		return err
	}
	var failed error
	// A key of an earlier release is found only while its maker exists, so the makers are deleted last.
	for _, object := range slices.Backward(objects) {
		if err := deleteTraced(ctx, api, object); err != nil && client.CodeOf(err) != wire.CodeNotFound {
			failed = errors.Join(failed, fmt.Errorf("%s: %w", tracedName(object), err))
			if client.CodeOf(err) != wire.CodeConflict { // A link that was used meanwhile does not stop the rest.
				return failed
			}
			continue
		}
		fmt.Fprintf(in.Stderr, "Ended %s.\n", output.Plain(tracedName(object)))
	}
	after, err := o.trace(ctx, in, api)
	if err == nil && len(o.toDelete(after.Objects)) > 0 {
		err = errors.New("there are further objects now; repeat the command")
	} else if after.Incomplete {
		err = errIncompleteTrace
	}
	return errors.Join(failed, err)
}

func deleteTraced(ctx context.Context, api *client.Client, object wire.TracedObject) error {
	switch object.Kind {
	case wire.TracedKeys:
		return api.DeleteKey(ctx, object.ID)
	case wire.TracedWebhooks:
		return api.DeleteWebhook(ctx, apply.HookOf(object.ID))
	case wire.TracedLinks:
		return api.CancelLink(ctx, object.ID)
	}
	return errors.New("this version of grantd does not know that kind of object")
}
