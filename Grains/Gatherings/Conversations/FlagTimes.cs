using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Stores when a message was flagged (reported) and which organisation must handle it, but not who flagged it. With
/// <see cref="FlagsDecided"/> it shows how long reports wait. <paramref name="Seq"/> is the message's number in its
/// room, and "gathering" is the id of any kind of room. Sql.May allows a write to change no row.
/// </summary>
/// <param name="ThreadNode">The handling organisation for a comment thread. Empty for a meeting or chat.</param>
internal sealed record FlagRaised(long Seq, DateTimeOffset At, string ThreadNode = "") : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.May(
            $"""
            insert into flag_time (gathering, seq, nth, at, node)
            values ({gathering}, {Seq}, (select count(*) from flag_time where gathering = {gathering} and seq = {Seq}),
                {At}, coalesce(
                (select node from gathering where id = {gathering}), (select node from chat where id = {gathering}),
                    {ThreadNode}))
            """
        );
}

/// <summary>Stores when the open flags of a message were decided.</summary>
internal sealed record FlagsDecided(long Seq, DateTimeOffset At) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.May(
            $"update flag_time set decided_at = {At} where gathering = {gathering} and seq = {Seq} and decided_at is null"
        );
}
