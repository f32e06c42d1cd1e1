package mcp

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/oauth"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/urltext"
	"github.com/grantd/grantd/internal/providers/integration"
)

// findings are what the keeper found out about one MCP server.
type findings struct {
	server   *oauth.Metadata
	settings map[string]json.RawMessage // without those that the operator gave
	mcp      integration.MCP
	// scopes are asked for by default; listed are all that the MCP server names.
	scopes, listed []string
}

// look asks the MCP server, and its authorization server. old is the integration as it is;
// nil: there is none.
func (k *Keeper) look(ctx context.Context, address string, given integration.Spec, old *integration.Integration) (*findings, error) {
	resource, err := k.protocol.FindResource(ctx, address)
	if err != nil {
		return nil, err
	}
	server, err := k.serverOf(ctx, resource, given, old)
	if err != nil {
		return nil, err
	}
	if err := serves(server, given); err != nil {
		return nil, err
	}
	f := &findings{server: server, mcp: integration.MCP{URL: address, Resource: resource.Resource, Issuer: server.Issuer, LookedAt: time.Now().UTC()}}
	if f.settings, err = server.Settings(); err != nil {
		return nil, err
	}
	f.scopes, f.listed = resource.Asked, resource.Scopes
	if f.scopes == nil {
		f.scopes = resource.Scopes
	}
	if err := f.add(resource, given); err != nil {
		return nil, err
	}
	if len(given.Scopes) > 0 {
		f.scopes = given.Scopes
	}
	return f, nil
}

// serverOf asks the authorization server for its metadata. It takes the server that the
// operator names. Otherwise, an integration that exists keeps its server, and a new one gets
// the first that the resource names (RFC 9728 section 7.6).
//
// The authorization server gets the refresh tokens of an integration's accounts. If the MCP
// server could choose another authorization server, it could name one of its own, and would
// get the refresh tokens that an honest one issued.
func (k *Keeper) serverOf(ctx context.Context, resource *oauth.Resource, given integration.Spec, old *integration.Integration) (*oauth.Metadata, error) {
	if raw, ok := given.Overrides["issuer"]; ok {
		var issuer string
		if json.Unmarshal(raw, &issuer) != nil {
			return nil, invalid("issuer must be the URL of an authorization server")
		}
		return k.given(ctx, resource, issuer)
	}
	if old == nil || old.MCP.IsWithoutOAuth() { // It has no refresh tokens.
		return k.protocol.Discover(ctx, resource.AuthorizationServers[0])
	}
	before := old.Entry.Issuer
	if old.MCP != nil {
		before = old.MCP.Issuer
	}
	if !names(resource, before) {
		return nil, &model.Failure{Class: model.Misconfigured, Code: "issuer_moved", Detail: "the MCP server does not name the authorization server that this integration has; make a new integration, or, if you trust the new server with the refresh tokens of all accounts of this one, put it again with that server as issuer"}
	}
	return k.protocol.Discover(ctx, before)
}

// given asks for the metadata of an issuer that the operator names. The MCP server may know
// the issuer by another address. The metadata are then at that address.
func (k *Keeper) given(ctx context.Context, resource *oauth.Resource, issuer string) (*oauth.Metadata, error) {
	if names(resource, issuer) {
		return k.protocol.Discover(ctx, issuer)
	}
	for _, address := range resource.AuthorizationServers {
		server, err := k.protocol.DiscoverAt(ctx, address, issuer)
		if f, ok := errors.AsType[*model.Failure](err); !ok || f.Code != "issuer_mismatch" {
			return server, err
		}
	}
	return nil, &model.Failure{Class: model.Misconfigured, Code: "issuer_mismatch", Detail: "neither the MCP server nor its authorization server names the given issuer; leave issuer out, or give one that they name"}
}

// names reports whether the resource accepts tokens of the issuer.
func names(resource *oauth.Resource, issuer string) bool {
	return slices.ContainsFunc(resource.AuthorizationServers, func(s string) bool { return urltext.SameIssuer(s, issuer) })
}

// serves refuses servers that lack the endpoints of the flow, and servers that do not say
// that they check PKCE. A server without PKCE leaves codes unprotected.
func serves(server *oauth.Metadata, given integration.Spec) error {
	lacks := func(setting, forCaller string) bool {
		_, ok := given.Overrides[setting]
		return forCaller == "" && !ok
	}
	people := !lacks("authorization_url", server.AuthorizationURL)
	others := server.DeviceURL != "" || slices.Contains(server.GrantTypes, "client_credentials")
	switch {
	case !people && !others, lacks("token_url", server.TokenURL):
		return &model.Failure{Class: model.Misconfigured, Code: "bad_metadata", Detail: "the authorization server has no token_endpoint, or no authorization_endpoint and no other way to authorise"}
	case people && given.Overrides["pkce"] == nil && !slices.Contains(server.CodeChallengeMethods, "S256"):
		return &model.Failure{Class: model.Misconfigured, Code: "no_pkce", Detail: "the authorization server does not say that it checks PKCE with S256, which MCP demands; if you know that it does, set pkce to required"}
	}
	return nil
}

// add adds the settings that the protocol demands besides the endpoints, and removes those
// that the operator gave.
func (f *findings) add(resource *oauth.Resource, given integration.Spec) error {
	more := map[string]any{"resources": []string{resource.Resource}, "pkce": catalog.PKCERequired}
	if len(f.scopes) > 0 {
		more["default_scopes"] = f.scopes
	}
	if slices.Contains(f.server.Scopes, catalog.OfflineAccess) {
		more["scopes_for_refresh"] = []string{catalog.OfflineAccess}
		if !urltext.IsMicrosoftServer(f.server.AuthorizationURL) {
			more["authorization_params"] = map[string]string{"prompt": "consent"}
		}
	}
	if resource.Moved != "" {
		more["api_base_url"] = resource.Moved
	}
	if resource.DPoPRequired {
		more["dpop"] = catalog.DPoPRequired
	}
	for name, value := range more {
		b, err := json.Marshal(value)
		if err != nil {
			return err
		}
		f.settings[name] = b
	}
	maps.DeleteFunc(f.settings, func(name string, _ json.RawMessage) bool { return given.Overrides[name] != nil })
	return nil
}

// set stores a setting, unless the operator gave it.
func (f *findings) set(name, value string, given integration.Spec) {
	if given.Overrides[name] == nil {
		b, _ := json.Marshal(value) // a string cannot fail
		f.settings[name] = b
	}
}

// complete adds the findings to what the operator gave.
func (f *findings) complete(given integration.Spec) integration.Spec {
	given.Overrides = maps.Clone(given.Overrides)
	if given.Overrides == nil {
		given.Overrides = make(map[string]json.RawMessage, len(f.settings))
	}
	maps.Copy(given.Overrides, f.settings)
	m := f.mcp
	m.Found = slices.Sorted(maps.Keys(f.settings))
	given.MCP = &m
	given.Provider = catalog.Custom
	return given
}
