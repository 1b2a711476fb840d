-- A member's rows lie far apart in the large tables. These indexes hold all that the commonest reads need of them.
drop index ledger_day;
create index ledger_day on ledger (member, local_date, rule, points);
create index gathering_when on gathering (id, opens_at, state, trial);

-- For a member's own data. As an expression, it cannot draw a room's queries away from the room's own indexes.
create index message_author on message ((author || '')) where author is not null;
create index minutes_signer on minutes (signed_by) where signed_by is not null;
create index audit_look on audit (id) where action like '%.look' or action like '%.export';

-- A year's ledger asks of each meeting whether it decided anything.
create index message_decision on message (gathering, seq) where kind = 'Decision';
