-- The day on which a term really began, where that was before it was entered. Rights begin with since, never earlier.
alter table office add column began_on ctext;
