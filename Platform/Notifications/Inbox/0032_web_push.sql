-- By these keys push services know the hub. There is one row.
create table push_key (
    id bigint not null primary key,
    public_key ctext not null,
    private_key ctext not null
);

-- Browsers that show a member's messages while no page is open. Whoever has one has a row in contact, too.
create table push_browser (
    endpoint ctext not null primary key,
    member ctext not null,
    p256dh ctext not null,
    auth ctext not null,
    at bigint not null
);
create index push_browser_member on push_browser (member, at);
