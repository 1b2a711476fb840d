-- 1: the password came with a claim that an officer confirmed, perhaps while its owner was away. It does not show that they signed in.
alter table credential add column claimed bigint not null default 0;

-- A personal slip that nobody has used yet. Its id is the SHA-256 of the code on the paper.
create table slip (
    member ctext not null primary key references member (id),
    id ctext not null unique,
    issued_by ctext not null,
    until bigint not null
);

-- The code for an organisation's group chat. It only lets people ask, so officers may see it again.
create table group_code (
    node ctext not null primary key references node (id),
    secret ctext not null,
    until bigint not null
);

-- What somebody typed after scanning a group's code. Its id is the SHA-256 of a ticket that only their device holds.
-- `member` is set once an officer has confirmed it.
create table account_claim (
    id ctext not null primary key,
    node ctext not null references node (id),
    name ctext not null,
    phone ctext not null,
    hash ctext not null,
    digits ctext not null,
    state ctext not null,
    member ctext,
    at bigint not null,
    until bigint not null
);
create index account_claim_node on account_claim (node, state);
