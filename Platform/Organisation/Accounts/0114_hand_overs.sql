-- A cookie on its way to the secure address. `id` is the SHA-256 of the code, and `sealed` opens with the code only.
-- `holder` is the SHA-256 of the cookie, and `gathering` is a guest's, or empty.
create table hand_over (
    id ctext not null primary key,
    holder ctext not null,
    gathering ctext not null,
    sealed ctext not null,
    until bigint not null
);
