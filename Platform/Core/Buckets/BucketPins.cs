namespace Platform.Core;

/// <summary>
/// A backup refers to the objects that were in use at its moment. Its pin keeps them in the bucket for a while after
/// retention has deleted their uploads, as an older backup's own file would have kept them.
/// </summary>
public static class BucketPins
{
    /// <summary>A backup's moment comes a little after its pin, and the nodes' clocks differ.</summary>
    private const long SlackMs = 10 * 60 * 1000;

    public static Sql Add(DateTimeOffset at, DateTimeOffset until) =>
        $"insert into media_pin (at, kept_until) values ({at}, {until}) on conflict do nothing";

    public static Sql Remove(DateTimeOffset at) => $"delete from media_pin where at = {at}";

    public static Sql RemoveLapsed(DateTimeOffset now) => $"delete from media_pin where kept_until <= {now}";

    /// <summary>Adds pins or moves their end on, at most once an hour.</summary>
    /// <param name="moments">A query with the column <c>at</c>.</param>
    public static Sql Renew(Sql moments, DateTimeOffset until) =>
        $"""
            insert into media_pin (at, kept_until) select distinct b.at, {until} from ({moments}) b where 1 = 1
            on conflict (at) do update set kept_until = excluded.kept_until where media_pin.kept_until < {until.AddHours(
                -1
            )}
            """;

    /// <summary>For a row <c>o</c> of <c>media_object</c> that is no longer used.</summary>
    public static Sql Holds(DateTimeOffset now) =>
        $"""
            exists (select 1 from media_pin p where p.kept_until > {now}
                and p.at + {SlackMs} >= o.created_at and p.at - {SlackMs} <= o.unused_at)
            """;
}
