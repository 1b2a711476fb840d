using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Supervision;

internal enum HandbookGapKind
{
    /// <summary>A period has no meeting of a kind that it should have.</summary>
    Meeting,
    Unsigned,

    /// <summary>The caller may not read a record, so their copy only lists it.</summary>
    Closed,
    Secretary,

    /// <summary>Party members whose day of joining is not on file.</summary>
    Joined,
    Evaluation,

    /// <summary>Members who have not paid a month that is over.</summary>
    Dues,

    /// <summary>Any other duty of the year's list that is not done, and a meeting that does not do its duty.</summary>
    Duty,

    /// <summary>A record disagrees with itself, or with the people of its day.</summary>
    Roster,
}

/// <summary>Something that a handbook would lack.</summary>
internal sealed record HandbookGap(HandbookGapKind Kind)
{
    /// <summary>Such as 2026-06 or 2026-Q2.</summary>
    public string? Period { get; init; }

    public GatheringType? Type { get; init; }

    public string? Gathering { get; init; }

    public string? Topic { get; init; }

    public int? Count { get; init; }

    /// <summary>The people in whom a record differs from the roster, as far as the reader may know them.</summary>
    public NamedPerson[]? People { get; init; }

    /// <summary>The kinds of a record's doubts.</summary>
    public RecordDoubtKind[]? Doubts { get; init; }

    /// <summary>The line of the year's list that it stands for.</summary>
    public LedgerDuty? Duty { get; init; }
}

/// <summary>Finds the duties and the people that a branch's handbook lacks.</summary>
internal sealed class HandbookGaps(MinutesService minutes, HubCalendar calendar) : IFeature
{
    private static readonly Dictionary<string, GatheringType> Meetings = new(StringComparer.Ordinal)
    {
        [DutyIds.BranchMeeting] = GatheringType.BranchMeeting,
        [DutyIds.CommitteeMeeting] = GatheringType.BranchCommittee,
        [DutyIds.GroupMeeting] = GatheringType.GroupMeeting,
        [DutyIds.Lesson] = GatheringType.Lesson,
        [DutyIds.ThemeDay] = GatheringType.ThemeDay,
        [DutyIds.Life] = GatheringType.OrganisationalLife,
    };

    /// <summary>One for each line of the year's list that nothing does yet. Overdue dues are told by the people who owe them.</summary>
    public IEnumerable<HandbookGap> OfDuties(YearLedger ledger) =>
        ledger
            .Duties.Where(static it =>
                it
                    is { State: DutyState.Open or DutyState.Missed, Duty: not DutyIds.Dues }
                        or { State: DutyState.Unrecorded }
                        or { State: DutyState.ToSign, Duty: DutyIds.Evaluation }
            )
            .OrderBy(static it => Period.Parse(it.Period)!.Value.Last)
            .Select(it => GapOf(it, ledger) with { Period = it.Period, Duty = it });

    /// <summary>Null while a record is in no doubt. Its people's history may have been corrected since it was signed.</summary>
    public async Task<HandbookGap?> OfRecord(GatheringSummary meeting)
    {
        var doubts = Array.FindAll(await minutes.StandingDoubts(meeting), static it =>
            it.Kind != RecordDoubtKind.Unconfirmed
        );
        NamedPerson[] people =
        [
            .. doubts
                .Where(static it => it.Member is not null)
                .Select(static it => new NamedPerson(it.Member!, it.Name!))
                .Distinct(),
        ];
        return doubts is []
            ? null
            : new HandbookGap(HandbookGapKind.Roster)
            {
                Gathering = meeting.Info.Id,
                Type = meeting.Info.Type,
                Topic = meeting.Info.Topic,
                Count = people.Length,
                People = people,
                Doubts = [.. doubts.Select(static it => it.Kind).Distinct()],
            };
    }

    private HandbookGap GapOf(LedgerDuty duty, YearLedger ledger)
    {
        if (!Meetings.TryGetValue(duty.Duty, out var type))
        {
            return new HandbookGap(duty.Duty == DutyIds.Evaluation ? HandbookGapKind.Evaluation : HandbookGapKind.Duty);
        }

        var period = Period.Parse(duty.Period)!.Value;
        var wasHeld = ledger.Gatherings.Any(it =>
            it.Kind == type
            && period.Holds(CountedYear.Day(type.IsLifeMeeting() ? it.ForYear : null, calendar.DateOf(it.At)))
        );
        return new HandbookGap(wasHeld ? HandbookGapKind.Duty : HandbookGapKind.Meeting) { Type = type };
    }
}
