-- The order of stored opinions, beside the order and the times of consents, named their authors. Each database's own script
-- writes both tables anew in the order of their keys, and cuts the time of a consent to the beginning of its day in China.

-- An opinion's rank at the close, from 1, by its true counts. Equal ones share a rank. 0: too few took part for any order.
-- Null while the round runs, and in rounds that were closed without ranks, where judged and agreed lack those who joined.
alter table opinion add column standing bigint;
create index opinion_unranked on opinion (gathering) where standing is null;
create index opinion_reply_open on opinion_reply (gathering) where owner is not null and (outcome is null or outcome = 'Planned');
