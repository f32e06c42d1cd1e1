package dashboard

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/grantd/grantd/wire"
)

var logoRoutes = routes{
	"POST /ui/integrations/{id}/logo":        (*visit).uploadLogo,
	"POST /ui/integrations/{id}/logo/remove": (*visit).removeLogo,
}

var logoField = field{Name: "logo", Label: "The provider's logo"}

// maxUploadForm is the largest form with a file that is read to its end, in bytes. It is far more than the
// API accepts, because a browser shows no answer that arrives while it is still sending.
const maxUploadForm = 64 << 20

func isUpload(r *http.Request) bool {
	return strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/form-data")
}

// readUpload reads a form with a logo. Of a file that is too large, it keeps only enough to
// show that.
func (v *visit) readUpload() error {
	v.r.Body = http.MaxBytesReader(v.w, v.r.Body, maxUploadForm)
	parts, err := v.r.MultipartReader()
	if err != nil {
		return err
	}
	v.r.PostForm = url.Values{}
	for room := maxForm; room >= 0; {
		part, err := parts.NextPart()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		content, err := io.ReadAll(io.LimitReader(part, wire.MaxLogoUpload+1))
		if err != nil {
			return err
		}
		if name := part.FormName(); name == logoField.Name {
			v.upload = content
		} else {
			v.r.PostForm.Add(name, string(content))
			room -= len(name) + len(content) + len("=&")
		}
	}
	return &http.MaxBytesError{Limit: maxForm}
}

// putLogo gives an integration the file of the form.
func (v *visit) putLogo(id string) error {
	if len(v.upload) > wire.MaxLogoUpload {
		return &problem{http.StatusBadRequest, "The file is larger than 1 MiB. Save the logo with fewer pixels: 128 by 128 are enough."}
	}
	_, err := v.api().PutLogo(v.r.Context(), id, v.upload)
	return err
}

// acceptLogoChange reports whether the stored logo is the one that the person has seen. If not, it answers the request.
func (v *visit) acceptLogoChange(id string) (bool, error) {
	in, err := v.api().Integration(v.r.Context(), id)
	if err != nil {
		return false, err
	}
	if v.acceptEdit("logo", partOf(in, "logo")) {
		return true, nil
	}
	v.faults[logoField.Name] = "Somebody else has changed the logo. To replace it, choose your file again."
	return false, v.integration()
}

// uploadLogo answers POST /ui/integrations/{id}/logo.
func (v *visit) uploadLogo() error {
	id := v.r.PathValue("id")
	if ok, err := v.acceptLogoChange(id); !ok {
		return err
	}
	err := v.putLogo(id)
	if err == nil {
		return v.back(integrationPath(id), "branding")
	}
	if v.code, v.wrong = explain(err); v.code == http.StatusBadRequest {
		v.fault(logoField, v.wrong)
	}
	return v.integration()
}

// removeLogo answers POST /ui/integrations/{id}/logo/remove.
func (v *visit) removeLogo() error {
	id := v.r.PathValue("id")
	if ok, err := v.acceptLogoChange(id); !ok {
		return err
	}
	if _, err := v.api().DeleteLogo(v.r.Context(), id); err != nil {
		return err
	}
	return v.back(integrationPath(id), "branding")
}
