-- The certificate that an operator has uploaded: one row or none. `host` is the name at which that was done, `chain` and
-- `key_secret` are PEM, and `version` changes with every upload.
create table uploaded_certificate (
    id bigint not null primary key,
    version ctext not null,
    host ctext not null,
    chain ctext not null,
    key_secret ctext not null
);

-- The certificate that the hub has made for itself. All nodes show the same, so that a browser asks only once.
create table self_made_certificate (
    id bigint not null primary key,
    chain ctext not null,
    key_secret ctext not null,
    expires_at bigint not null
);

-- How many milliseconds before its end a certificate has to be renewed. Null: 30 days.
alter table served_certificate add column warning bigint;
