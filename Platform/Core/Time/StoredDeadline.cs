namespace Platform.Core;

/// <summary>
/// A column of deadlines in working days. Counting again from their start gives the same day however often it is done.
/// </summary>
/// <param name="From">The moment from which a row's days count.</param>
/// <param name="Running">Which rows still wait.</param>
public sealed record StoredDeadline(Sql Table, Sql Column, Sql From, Sql Running)
{
    public Sql Key { get; init; } = $"id";

    /// <summary>A moment beyond which a row's deadline never moves.</summary>
    public Sql Latest { get; init; } = $"cast(null as bigint)";

    public Task Recount(HubDatabase database, WorkingDays days, int count) =>
        Recount(database, days, _ => Task.FromResult(count));

    /// <param name="countAt">The number of days that applied at a row's start.</param>
    public async Task Recount(HubDatabase database, WorkingDays days, Func<DateTimeOffset, Task<int>> countAt)
    {
        foreach (
            var (key, from, due, latest) in await database.Query<(string, long, long, long?)>(
                $"select {Key}, {From}, {Column}, {Latest} from {Table} where {Running} and {Column} is not null and {From} is not null"
            )
        )
        {
            var next = Math.Min(
                days.Recount(due.Moment(), from.Moment(), await countAt(from.Moment())).Ms(),
                latest ?? long.MaxValue
            );
            if (next > due)
            {
                await database.Execute(
                    $"update {Table} set {Column} = {next} where {Key} = {key} and {Column} = {due} and {Running}"
                );
            }
        }
    }
}
