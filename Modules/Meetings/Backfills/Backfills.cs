using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>补录: who entered a past meeting, and when.</summary>
/// <param name="By">A name.</param>
public sealed record BackfillNote(string By, DateTimeOffset At)
{
    /// <summary>True where it comes from a table, which does not say whether its decisions were voted on.</summary>
    public bool? FromTable { get; init; }

    /// <summary>True where only the meeting's day is known. Its time of day is a stand-in, and not to be shown.</summary>
    public bool? NoStart { get; init; }

    /// <summary>The same for its end.</summary>
    public bool? NoEnd { get; init; }

    /// <summary>The further kinds that it was held as.</summary>
    public GatheringType[]? Also { get; init; }
}

/// <summary>Says which meetings are 补录.</summary>
public sealed class Backfills(HubDatabase database) : IFeature
{
    /// <summary>By id. Other meetings are left out.</summary>
    public async Task<Dictionary<string, BackfillNote>> Get(string[] gatherings) =>
        gatherings.Length == 0
            ? []
            : (
                await database.Query<(
                    string Gathering,
                    string By,
                    DateTimeOffset At,
                    string? Also,
                    bool NoStart,
                    bool NoEnd
                )>(
                    $"""
                    select f.gathering, b.entered_name, b.at, l.also_kinds, coalesce(l.no_start, 0), coalesce(l.no_end, 0)
                    from backfill f join backfill_batch b on b.id = f.batch left join late_entry l on l.gathering = f.gathering
                    where f.gathering in {gatherings}
                    """
                )
            ).ToDictionary(
                static it => it.Gathering,
                static it => new BackfillNote(it.By, it.At)
                {
                    FromTable = it.Also is null ? null : true,
                    NoStart = it.NoStart ? true : null,
                    NoEnd = it.NoEnd ? true : null,
                    Also = it.Also is { Length: > 0 } also
                        ? Array.ConvertAll(also.Split(' '), Enum.Parse<GatheringType>)
                        : null,
                }
            );

    /// <summary>Costs nothing unless one of them was entered later.</summary>
    public Task<Dictionary<string, BackfillNote>> Among(IEnumerable<GatheringSummary> meetings) =>
        Get([.. meetings.Where(static it => it.IsEnteredLate).Select(static it => it.Info.Id)]);

    /// <summary>A condition on a gathering's id.</summary>
    internal static Sql Has(Sql gathering) => $"exists (select 1 from backfill bf where bf.gathering = {gathering})";
}
