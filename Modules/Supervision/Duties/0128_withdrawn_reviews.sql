-- A review that was taken back counts for nothing. It is kept because an appeal can bring it back.
alter table activist_review add column withdrawn_at bigint;
