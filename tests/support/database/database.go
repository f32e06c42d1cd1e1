// Package database starts PostgreSQL and MariaDB for tests, on loopback, in folders of their own.
//
// Both have a user grantd with the password [Password], who may do everything, and are stopped when
// the test ends. As root, they run as the user nobody, because they refuse to be root.
package database

import (
	"database/sql"
	"errors"
	"net"
	"os"
	"syscall"
	"testing"

	_ "github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/grantd/grantd/bench/service"
	"github.com/grantd/grantd/tests/support/process"
)

// Password is the password of the user grantd. In a URL, some of its characters must be escaped.
const Password = "p@ss/w:rd"

// EscapedPassword is [Password] as a URL needs it.
const EscapedPassword = "p%40ss%2Fw%3Ard"

// Server is a running database.
type Server struct {
	URL    string // with user and password
	Addr   string // host:port
	Socket string // its folder, or the socket itself for MariaDB
}

// Postgres starts PostgreSQL, and runs statements in its database postgres.
func Postgres(t testing.TB, statements string) Server {
	t.Helper()
	f := newFolder(t)
	addr, server, err := service.Postgres(t.Context(), f.Folder, Password, "fsync=off")
	f.stop(server, err, os.Interrupt)
	s := Server{"postgres://grantd:" + EscapedPassword + "@" + addr + "/postgres", addr, string(f.Folder)}
	c, err := pgconn.Connect(t.Context(), s.URL)
	if err == nil {
		_, err = c.Exec(t.Context(), statements).ReadAll()
		err = errors.Join(err, c.Close(t.Context()))
	}
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// MariaDB starts MariaDB, and runs statements in its database grantd.
func MariaDB(t testing.TB, statements string) Server {
	t.Helper()
	f := newFolder(t)
	daemon, install := f.find("mariadbd"), f.find("mariadb-install-db")
	f.must(f.Run(install, "--no-defaults", "--datadir="+f.Path("data"), "--auth-root-authentication-method=normal", "--skip-test-db"))
	addr := process.FreeAddr(t)
	s := Server{"mysql://grantd:" + EscapedPassword + "@" + addr + "/grantd", addr, f.Path("socket")}
	f.must(f.Write("init.sql", "CREATE DATABASE grantd;\nCREATE USER grantd@'%' IDENTIFIED BY '"+Password+"';\nGRANT ALL ON *.* TO grantd@'%';\n"))
	server, err := f.Serve(t.Context(), "ready for connections", daemon, "--no-defaults", "--datadir="+f.Path("data"), "--socket="+s.Socket,
		"--bind-address=127.0.0.1", "--port="+port(s.Addr), "--skip-ssl", "--init-file="+f.Path("init.sql"), "--innodb-flush-log-at-trx-commit=0", "--innodb-buffer-pool-size=8M")
	f.stop(server, err, syscall.SIGTERM)
	db, err := sql.Open("mysql", "grantd:"+Password+"@tcp("+addr+")/grantd?multiStatements=true")
	if err == nil {
		_, err = db.ExecContext(t.Context(), statements)
		err = errors.Join(err, db.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func port(addr string) string {
	_, port, _ := net.SplitHostPort(addr)
	return port
}

// folder is the folder of a server of a test.
type folder struct {
	service.Folder
	t testing.TB
}

func newFolder(t testing.TB) folder {
	t.Helper()
	f, err := service.NewFolder()
	t.Cleanup(func() {
		if err := os.RemoveAll(string(f)); err != nil {
			t.Error(err)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	process.NeedsMoreThanGo(t)
	if testing.Short() {
		t.Skip("it starts a database; run it without -short")
	}
	return folder{f, t}
}

// find returns the path of a program. If it is not installed, it calls [process.Missing].
func (f folder) find(name string) string {
	f.t.Helper()
	path, err := service.Find(name)
	f.must(err)
	return path
}

// must ends the test if there is an error. If a program is not installed, it calls [process.Missing].
func (f folder) must(err error) {
	f.t.Helper()
	if errors.Is(err, service.ErrMissing) {
		process.Missing(f.t, "%v; make deps installs it", err)
	}
	if err != nil {
		f.t.Fatal(err)
	}
}

// stop stops a server, if it was started, when the test ends.
func (f folder) stop(server *process.Process, err error, signal os.Signal) {
	f.t.Helper()
	f.must(err)
	f.t.Cleanup(func() {
		if err := server.Stop(signal); err != nil {
			f.t.Errorf("%v\n%s", err, server.Output())
		}
	})
}
