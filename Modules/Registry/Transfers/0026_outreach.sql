-- Somebody may be sought who has no transfer under way.
create index outreach_member on outreach (member, at);

-- Letters that are out, by who holds them.
create index transfer_letter on transfer (member, issued_at) where issued_at is not null and received_at is null;
