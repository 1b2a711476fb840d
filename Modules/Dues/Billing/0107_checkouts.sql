-- While an order is open: a hash of the product and the payer for whom the provider made it.
alter table dues_order add column payer ctext;
-- When to ask again about an order that Hub has closed and whose link can still be paid.
alter table dues_order add column recheck_at bigint;
create index dues_order_recheck on dues_order (recheck_at) where recheck_at is not null;

-- state is null while Hub is sending it and once it is back with the payer. code is the provider's last error.
alter table dues_refund add column state ctext;
alter table dues_refund add column code ctext;
-- How often it got a new id because the provider had closed it.
alter table dues_refund add column renewals bigint not null default 0;
create index dues_refund_open on dues_refund (at) where done_at is null;
