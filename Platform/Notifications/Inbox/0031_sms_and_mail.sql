-- An officer ticked that an SMS may follow the summons.
alter table gathering add column sms bigint not null default 0;

-- Codes by which people show that an address is theirs. Kept for a day, to count them.
create table address_code (
    member ctext not null,
    channel ctext not null,
    address ctext not null,
    hash ctext not null,
    at bigint not null,
    tries bigint not null
);
create index address_code_member on address_code (member, at);
create index address_code_address on address_code (address, at);
