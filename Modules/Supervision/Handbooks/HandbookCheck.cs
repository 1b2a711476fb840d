namespace Modules.Supervision;

/// <summary>What a branch's handbook would hold and lack, or for a level above how many branches its zip would hold.</summary>
/// <param name="Records">Signed records that are printed.</param>
/// <param name="Backfilled">Those of them that were entered afterwards.</param>
/// <param name="Branches">Absent for a branch.</param>
internal sealed record HandbookView(
    string Node,
    string Name,
    DateOnly From,
    DateOnly To,
    int Records,
    int Backfilled,
    HandbookGap[] Gaps,
    int? Branches
)
{
    /// <summary>The names of organisations that stood below it in the span and stand elsewhere now. Their books went with them.</summary>
    public IReadOnlyList<string>? MovedAway { get; init; }

    /// <summary>When the branch was merged or dissolved. Nothing can be entered for it since.</summary>
    public DateTimeOffset? EndedAt { get; init; }
}

/// <summary>Says what is missing before a handbook is made.</summary>
internal sealed class HandbookCheck(HandbookReader reader, HandbookGaps gaps, HandbookJobs jobs, HubCalendar calendar)
    : IWebFeature
{
    public async Task<HandbookView> Read(
        Actor caller,
        NodeOnRecord place,
        HandbookSpan span,
        CancellationToken cancellation
    )
    {
        var view = new HandbookView(place.Node.Id, place.Node.Name, span.From, span.To, 0, 0, [], null);
        if (!HandbookReader.IsBranch(place.Node))
        {
            return view with
            {
                Branches = (await jobs.BranchesBelow(place.Node, span)).Count,
                MovedAway = await jobs.MovedAway(place.Node, span),
            };
        }

        var book = await reader.Outline(caller, place, span, cancellation);
        return view with
        {
            Records = book.Meetings.Count(static it => it.IsPrinted),
            Backfilled = book.Meetings.Count(static it => it.IsPrinted && it.Line.EnteredLate),
            Gaps = await Gaps(book),
            EndedAt = place.Node.EndedAt,
        };
    }

    internal async Task<HandbookGap[]> Gaps(Handbook book)
    {
        var committee = book
            .Posts.Where(it => it.Node == book.Branch.Id && !Rights.IsPostOfWork(it.Role))
            .Where(it => it.Until is not { } until || calendar.DateOf(until) >= book.RosterDay)
            .ToList();
        var undated = book.Roster.Count(static it =>
            Rights.IsPartyMember(it.Category) && it is { JoinedOn: null, Path.Length: > 0 }
        );
        HandbookGap?[] all =
        [
            committee.Exists(static it => it.Role == Role.Secretary) ? null : new(HandbookGapKind.Secretary),
            .. book.Meetings.Where(static it => it.IsOwn && !it.IsPrinted).Select(GapOf),
            .. await RosterGaps(book),
            .. book.Ledgers.SelectMany(gaps.OfDuties),
            .. book
                .Ledgers.SelectMany(static it => it.Dues)
                .Where(static it => it.Settled < it.Members)
                .Select(static it => new HandbookGap(HandbookGapKind.Dues)
                {
                    Period = it.Month,
                    Count = it.Members - it.Settled,
                }),
            undated == 0 ? null : new(HandbookGapKind.Joined) { Count = undated },
        ];
        return [.. all.OfType<HandbookGap>()];
    }

    private static HandbookGap GapOf(HandbookMeeting meeting) =>
        new(meeting.Entrance is null ? HandbookGapKind.Closed : HandbookGapKind.Unsigned)
        {
            Gathering = meeting.Line.Id,
            Type = meeting.Line.Kind,
            Topic = meeting.Line.Topic,
        };

    private async Task<List<HandbookGap?>> RosterGaps(Handbook book)
    {
        var found = new List<HandbookGap?>();
        foreach (
            var meeting in book.Meetings.Where(static it =>
                it is { Line.EnteredLate: true, Entrance: not null } or { IsPrinted: true }
            )
        )
        {
            var gap = await gaps.OfRecord(meeting.Entrance!.Gathering);
            found.Add(
                gap is null
                    ? null
                    : gap with
                    {
                        People = Array.FindAll(gap.People!, it => book.Everybody.Contains((it.Member, it.Name))),
                    }
            );
        }

        return found;
    }
}
