using System.Runtime.CompilerServices;
using Grains.Gatherings;
using Grains.Organisation;
using Web.Organisation;

namespace Web.Gatherings;

/// <summary>
/// Reads a roster from the live gathering while it is open, else from the database. Names that the viewer may not see
/// are left out of their lines (ADR 14); the lines stay.
/// </summary>
public sealed class GatheringRosterReader(
    IGrainFactory grains,
    AttendanceQueries attendance,
    GatheringQueries gatherings,
    NodeQueries nodes,
    WithheldNames names,
    NotJoinedQueries notJoined
) : IFeature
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

    /// <summary>Ballots of a named poll: whose name the roster withholds from this viewer, theirs do too.</summary>
    public async Task<NamedBallot[]> Cover(
        IReadOnlyList<NamedBallot> ballots,
        Entrance entrance,
        CancellationToken cancellation
    )
    {
        var withheld = await Withheld([.. ballots.Select(static ballot => ballot.Member)], entrance, cancellation);
        return
        [
            .. ballots.Select(ballot =>
                withheld.Contains(ballot.Member) ? ballot with { Member = "", Name = "" } : ballot
            ),
        ];
    }

    private static bool Fits(string name, string typed) =>
        name.Contains(typed, StringComparison.OrdinalIgnoreCase)
        || (typed.All(char.IsAsciiLetter) && Pinyin.Spells(typed.ToLowerInvariant(), name));

    private async Task<RosterPage> Read(Entrance entrance, int after, Presence? only, CancellationToken cancellation)
    {
        RosterPage page;
        if (entrance.Gathering.Terms.State == GatheringState.Open)
        {
            page = await grains.GetGrain<IGatheringGrain>(entrance.Id).Roster(after, RoomLimits.RosterPage, only);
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
            var eligible = (await gatherings.Eligible([entrance.Id], cancellation)).GetValueOrDefault(entrance.Id);
            page = new RosterPage(lines, next, entrance.Gathering.Counts(eligible));
        }

        var withheld = await Withheld(
            [.. page.Lines.Select(static status => status.Line.Member)],
            entrance,
            cancellation
        );
        var readsReasons = RosterScope.ReadsReasons(entrance.Gathering.Charter, entrance.Actor);
        string[] absent =
        [
            .. page.Lines.Where(static it => it.Presence == Presence.Absent).Select(static it => it.Line.Member),
        ];
        var outside = await notJoined.Among(entrance.Gathering, absent, cancellation);
        return page with
        {
            Lines = Array.ConvertAll(page.Lines, status =>
                withheld.Contains(status.Line.Member)
                    ? status with
                    {
                        Line = status.Line with { Member = "", Name = "" },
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

    internal async Task<IReadOnlySet<string>> Withheld(
        string[] members,
        Entrance entrance,
        CancellationToken cancellation
    )
    {
        var charter = entrance.Gathering.Charter;
        if (RosterScope.KeepsAttendance(charter, entrance.Actor))
        {
            return new HashSet<string>();
        }

        var paths = (await nodes.Present(charter.Node, members, cancellation)).ToDictionary(
            static row => row.Id,
            static row => row.Path,
            StringComparer.Ordinal
        );
        return await names.AmongAsync(
            entrance.Actor,
            [.. members.Select(member => new Subject(member, PathOf(member)))],
            cancellation
        );

        // A guest from elsewhere stands on the roster of the node that meets.
        string PathOf(string member) =>
            paths.GetValueOrDefault(member) is { } home && home.StartsWith(charter.NodePath, StringComparison.Ordinal)
                ? home
                : charter.NodePath;
    }
}
