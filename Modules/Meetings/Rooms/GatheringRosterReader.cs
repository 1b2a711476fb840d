using System.Runtime.CompilerServices;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// Reads a roster from the live gathering while it is open, else from the database. Names that the viewer may not see
/// are left out of their lines (ADR 14); the lines stay.
/// </summary>
internal sealed class GatheringRosterReader(
    IGrainFactory grains,
    AttendanceQueries attendance,
    FigureQueries figures,
    ShownPeople shown,
    NotJoinedQueries notJoined
) : IWebFeature
{
    /// <param name="search">Part of a name, or its pinyin or initials; whose name is withheld is found by none.</param>
    public async Task<RosterPage> Page(
        Entrance entrance,
        int after,
        Presence? only,
        string? search,
        bool onlyNotJoined,
        CancellationToken cancellation
    )
    {
        var page = await Read(entrance, after, only, cancellation);
        if (string.IsNullOrWhiteSpace(search) && !onlyNotJoined)
        {
            return page;
        }

        var found = new List<RosterStatus>();
        for (; ; page = await Read(entrance, page.Next.Value, only, cancellation))
        {
            found.AddRange(
                page.Lines.Where(line =>
                    (line.NotJoined || !onlyNotJoined) && Fits(line.Line.Name, search?.Trim() ?? "")
                )
            );
            if (page.Next is null || found.Count >= RoomLimits.RosterPage)
            {
                return page with { Lines = [.. found] };
            }
        }
    }

    /// <summary>Every line, page by page.</summary>
    public async IAsyncEnumerable<RosterStatus> All(
        Entrance entrance,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        for (int? after = 0; after is { } start; )
        {
            var page = await Read(entrance, start, null, cancellation);
            foreach (var line in page.Lines)
            {
                yield return line;
            }

            after = page.Next;
        }
    }

    private static bool Fits(string name, string typed) =>
        name.Contains(typed, StringComparison.OrdinalIgnoreCase)
        || (typed.All(char.IsAsciiLetter) && Pinyin.Spells(typed.ToLowerInvariant(), name));

    private async Task<RosterPage> Read(Entrance entrance, int after, Presence? only, CancellationToken cancellation)
    {
        RosterPage page;
        if (entrance.Gathering.Terms.State == GatheringState.Open)
        {
            page = await grains.GetGrain<IGatheringGrain>(entrance.Id).GetRoster(after, RoomLimits.RosterPage, only);
        }
        else
        {
            var (lines, next) = await attendance.Roster(
                entrance.Gathering,
                after,
                RoomLimits.RosterPage,
                only,
                cancellation
            );
            var heads = await figures.Get(entrance.Id, cancellation);
            page = new RosterPage(lines, next, heads.Counts(withVoters: true));
        }

        page = await shown.To(entrance.Reader, page);
        var readsReasons = RosterScope.ReadsReasons(entrance.Gathering.Info, entrance.Actor);
        string[] absent =
        [
            .. page.Lines.Where(static it => it.Presence == Presence.Absent).Select(static it => it.Line.Member),
        ];
        var outside = await notJoined.FindNotActivated(entrance.Gathering, absent, cancellation);
        return page with
        {
            Lines = Array.ConvertAll(page.Lines, status =>
                status.Line.Name.Length == 0
                    ? status with
                    {
                        Reason = null,
                    }
                    : status with
                    {
                        Reason = readsReasons ? status.Reason : null,
                        NotJoined = outside.Contains(status.Line.Member),
                    }
            ),
        };
    }
}
