-- 大家说. Who wrote an unnamed opinion, and how anybody judged, is only in the round's seal (ballot_count), and only while it runs.
create table opinion_round (
    gathering ctext not null,
    number bigint not null,
    request ctext not null,
    -- The entry of the log that opened it.
    seq bigint not null,
    question ctext not null,
    -- As it was asked for, before any extension.
    minutes bigint not null,
    asked_by ctext not null,
    -- These three are in the room's own time.
    opened_at bigint not null,
    writing_ends_at bigint not null,
    ends_at bigint not null,
    stage ctext not null,
    -- How many took part. Null until the close, and for good if the seal's key was lost.
    people bigint,
    -- Raised by every change that is made outside the room.
    version bigint not null,
    primary key (gathering, number)
);

-- It has no time. Its id is a hash of a key that only the author's device knows.
create table opinion (
    gathering ctext not null,
    id ctext not null,
    round bigint not null,
    text ctext not null,
    -- Only where the author chose to sign it.
    author ctext,
    -- Opinions are shown to others several at a time. 0: it still waits.
    batch bigint not null,
    -- The counts are written at the close. With fewer than five judgments, the last two stay null.
    joined bigint not null default 0,
    seen bigint not null default 0,
    judged bigint,
    agreed bigint,
    merged_into ctext,
    picked bigint not null default 0,
    hidden_by ctext,
    hidden_why ctext,
    dispute ctext,
    -- The beginning of the day, because the minute could tell who sent it.
    disputed_on bigint,
    upheld_why ctext,
    primary key (gathering, id)
);
create index opinion_round_rows on opinion (gathering, round);
create index opinion_author on opinion (author) where author is not null;
create index opinion_disputed on opinion (gathering) where dispute is not null and upheld_why is null;

-- The highest version holds.
create table opinion_reply (
    gathering ctext not null,
    opinion ctext not null,
    version bigint not null,
    kind ctext not null,
    text ctext not null,
    replied_by ctext not null,
    at bigint not null,
    owner ctext,
    due ctext,
    -- The suggestion that a promise became.
    file ctext,
    outcome ctext,
    outcome_text ctext,
    outcome_at bigint,
    -- The new day, where the outcome promises it anew.
    outcome_due ctext,
    primary key (gathering, opinion, version)
);
create unique index opinion_reply_file on opinion_reply (file) where file is not null;
create index opinion_reply_owner on opinion_reply (owner) where owner is not null;
