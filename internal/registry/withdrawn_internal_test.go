package registry

// TrimWithdrawals lets tests choose the bound.
var TrimWithdrawals = (*Registry).trimWithdrawals
