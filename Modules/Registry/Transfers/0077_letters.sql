-- The key by which this installation signs letters and receipts. There is one row.
create table letter_key (
    id bigint not null primary key,
    public_key ctext not null,
    secret ctext not null
);

-- Other installations whose signature counts here. The id is the fingerprint of the key.
create table partner (
    id ctext not null primary key,
    name ctext not null,
    url ctext not null,
    public_key ctext not null,
    at bigint not null
);

-- A case that goes to a partner, or came from one. There the case is called theirs.
create table signed_letter (
    transfer ctext not null primary key,
    partner ctext not null,
    theirs ctext not null
);
