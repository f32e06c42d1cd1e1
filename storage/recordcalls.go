package storage

import (
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage/storagepb"
)

func (m *message) calls(c *model.Calls) {
	for _, f := range c.Failures {
		failure := m.open(1)
		m.number(1, uint64(f.Status))
		m.text(2, f.Code)
		m.text(3, f.RequestID)
		m.number(4, f.Count)
		m.time(5, f.FirstAt)
		m.time(6, f.LastAt)
		m.time(7, f.EndedAt)
		m.number(8, uint64(f.Suspicion))
		m.flag(9, f.Noted)
		m.number(10, uint64(f.Fault))
		m.text(11, f.LastCall.Method)
		m.text(12, f.LastCall.Tool)
		m.text(13, f.LastCall.RequestID)
		m.close(failure)
	}
	m.number(2, c.InARow)
	m.time(3, c.Since)
	m.time(4, c.SucceededAt)
	m.time(5, c.ResetAt)
	m.number(6, uint64(c.FollowedUp))
	m.flag(7, c.Noted)
	m.time(8, c.LinesRefillAt)
	m.time(9, c.FollowUpsRefillAt)
}

func decodeCalls(p *storagepb.CallsRecord, state model.State) *model.Calls {
	if p == nil {
		return nil
	}
	c := &model.Calls{
		SucceededAt: moment(p.SucceededAt), ResetAt: moment(p.ResetAt), FollowedUp: model.Suspicion(p.FollowedUp), Noted: p.Noted,
		LinesRefillAt: moment(p.LinesRefillAt), FollowUpsRefillAt: moment(p.FollowUpsRefillAt),
	}
	if state == model.StateActive { // A version that does not know the field may have changed the state.
		c.InARow, c.Since = p.InARow, moment(p.Since)
	}
	for _, f := range p.Failures {
		c.Failures = append(c.Failures, model.CallFailure{
			Status: int(f.Status), Code: f.Code, RequestID: f.RequestId, Count: f.Count,
			FirstAt: moment(f.FirstAt), LastAt: moment(f.LastAt), EndedAt: moment(f.EndedAt),
			Suspicion: model.Suspicion(f.Suspicion), Noted: f.Noted, Fault: model.Fault(f.Fault),
			LastCall: model.FailedCall{Method: f.Method, Tool: f.Tool, RequestID: f.GrantdRequestId},
		})
	}
	return c
}
