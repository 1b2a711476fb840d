using System.Security.Cryptography;
using System.Text;
using Grains.Gatherings;

namespace Modules.Meetings;

public enum RecordDoubtKind
{
    /// <summary>The chair, the recorder, the lecturer or a scrutineer is marked as away.</summary>
    PartAway,

    /// <summary>They were not in the branch on that day, or did not belong to the meeting that they chaired.</summary>
    PartElsewhere,

    /// <summary>The chair or recorder is nobody whom the record or the branch knows.</summary>
    PartUnknown,

    /// <summary>The record expects somebody who was not there then. The mark <c>NotExpected</c> takes them out.</summary>
    NotExpected,

    /// <summary>It lacks somebody who was. Any mark adds them.</summary>
    Missing,

    /// <summary>The people of its year are not confirmed.</summary>
    Unconfirmed,

    /// <summary>Its table expects another number of people than the roster of that day has.</summary>
    Counts,

    /// <summary>It has only counts for people who can be named now, with <c>mark/others</c>.</summary>
    Unnamed,

    /// <summary>A signed round of opinions is in a wrong order. An amendment takes the right one.</summary>
    RoundOrder,

    /// <summary>A vote was counted with more voters present than the record has.</summary>
    VoteCount,

    /// <summary>Attendance, or who had a vote, was corrected after the signature.</summary>
    Corrected,
}

/// <summary>Something in a record that disagrees with the rest of it, or with the people of its day.</summary>
/// <param name="Key">Stays the same while the doubt does.</param>
public sealed record RecordDoubt(RecordDoubtKind Kind, string Key)
{
    public string? Member { get; init; }

    [NameOf("Member")]
    public string? Name { get; init; }

    /// <summary><c>chair</c>, <c>recorder</c>, <c>lecturer</c> or <c>scrutineer</c>.</summary>
    public string? Part { get; init; }

    /// <summary>What stands in that field.</summary>
    [NamesInText]
    public string? Written { get; init; }

    /// <summary>应到 as the table has it, or the voters present as a vote has them.</summary>
    public int? Stated { get; init; }

    /// <summary>The same by the roster of that day, or by the marks.</summary>
    public int? Expected { get; init; }

    /// <summary>Who those are, where the counts differ.</summary>
    public NamedPerson[]? People { get; init; }
}

/// <summary>The one check of a record against itself and the people of its day, whether it was imported, typed or written live.</summary>
public sealed class RecordCheck(
    MinutesRoll roll,
    RecordQueries records,
    PastPeople past,
    Backfills backfills,
    VoteQueries votes,
    FigureQueries figures,
    SignedRankingCheck orders
) : IFeature
{
    private const int MaxDoubts = 50;
    private const int KeyBytes = 6;

    /// <summary>Of what a signature would fix now.</summary>
    /// <param name="signed">The newest signed version.</param>
    /// <param name="current">The <see cref="MinutesRoll"/>, where the caller has read it already.</param>
    public async Task<RecordDoubt[]> Working(
        GatheringSummary meeting,
        MinutesVersion? signed,
        MinutesPerson[]? current = null
    )
    {
        var text = await records.Working(meeting, signed);
        var people = (current ?? await roll.GetAll(meeting)).ToDictionary(static it => it.Member);
        foreach (var (member, mark) in text.WaitingMarks.Where(static it => it.Member != RecordMarks.Others))
        {
            if (mark == RecordMarks.NotExpected)
            {
                people.Remove(member);
            }
            else
            {
                var person = people.GetValueOrDefault(member)
                    ?? new MinutesPerson(member, "", Capacity.Member, Presence.Absent, false, false);
                people[member] = person with { Presence = Enum.Parse<Presence>(mark) };
            }
        }

        var doubts = await Find(meeting, text, [.. people.Values], meeting.IsCounted);
        if (text[RecordKeys.Mark + RecordMarks.Others].Length == 0)
        {
            doubts.AddRange(await OfUnnamed(meeting));
        }

        return [.. doubts.Take(MaxDoubts)];
    }

    /// <summary>Of a version as it was signed, without the doubts that its signer saw.</summary>
    public async Task<RecordDoubt[]> Signed(GatheringSummary meeting, MinutesVersion signed)
    {
        var record = signed.Body.Record;
        var isCounted = record is null ? meeting.IsCounted : record.CountsOnly == true;
        var doubts = await Find(
            meeting,
            await records.Signed(meeting, signed),
            record?.People ?? await roll.GetAll(meeting),
            isCounted
        );
        doubts.AddRange((await OfUnnamed(meeting)).Where(static it => it.Kind != RecordDoubtKind.Unconfirmed));
        if (await orders.IsWrong(meeting.Info.Id, signed))
        {
            doubts.Insert(0, Doubt(RecordDoubtKind.RoundOrder, meeting));
        }

        var now = (await figures.Get(meeting.Info.Id)).Counts();
        if (
            record is not null
            && (
                (now.Present, now.Excused) != (record.Counts.Present, record.Counts.Excused)
                || await HasOtherVoters(meeting, record)
            )
        )
        {
            doubts.Add(Doubt(RecordDoubtKind.Corrected, meeting));
        }

        return [.. doubts.ExceptBy(record?.SeenDoubts ?? [], static it => it.Key).Take(MaxDoubts)];
    }

    /// <summary>Only the voters of a meeting that was entered afterwards follow a corrected date.</summary>
    public async Task<bool> HasOtherVoters(GatheringSummary meeting, MinutesRecord signed) =>
        meeting.IsEnteredLate && await past.SignedVoters(meeting, signed) != await past.Voters(meeting, signed);

    // The key tells nobody whom a doubt is about.
    private static RecordDoubt Doubt(RecordDoubtKind kind, GatheringSummary meeting, string about = "") =>
        new(
            kind,
            Convert.ToHexStringLower(
                SHA256.HashData(Encoding.UTF8.GetBytes($"{meeting.Info.Id} {kind} {about}")),
                0,
                KeyBytes
            )
        );

    private static RecordDoubt About(
        RecordDoubtKind kind,
        GatheringSummary meeting,
        string member,
        string name,
        string? part = null
    ) => Doubt(kind, meeting, $"{member} {part}") with { Member = member, Name = name, Part = part };

    private async Task<List<RecordDoubt>> Find(
        GatheringSummary meeting,
        RecordText text,
        MinutesPerson[] people,
        bool isCounted
    )
    {
        var expected = meeting.IsEnteredLate ? await past.Expected(meeting.Info) : [];
        var members = Array.FindAll(people, static it => it.Capacity == Capacity.Member);
        var wrong = await past.NotExpected(meeting, Array.ConvertAll(members, static it => it.Member), expected);
        var unlisted = expected.ExceptBy(people.Select(static it => it.Member), static it => it.Member).ToList();
        return
        [
            .. await OfParts(meeting, text, people, unlisted),
            .. isCounted ? [] : await OfVotes(meeting, people),
            .. members
                .Where(it => wrong.Contains(it.Member))
                .Select(it => About(RecordDoubtKind.NotExpected, meeting, it.Member, it.Name)),
            .. unlisted
                .Where(_ => !isCounted)
                .Select(it => About(RecordDoubtKind.Missing, meeting, it.Member, it.Name)),
        ];
    }

    private async Task<List<RecordDoubt>> OfParts(
        GatheringSummary meeting,
        RecordText text,
        MinutesPerson[] people,
        List<RosterLine> unlisted
    )
    {
        var (plan, info) = (meeting.Terms.Proceedings, meeting.Info);
        (string Part, string? Written, NamedPerson? InRoom)[] parts =
        [
            (RecordKeys.Chair, text.Chair, plan.Chair ?? new NamedPerson(info.Summoner, info.SummonerName)),
            (RecordKeys.Recorder, text.Recorder, plan.Recorder),
            (RecordKeys.Lecturer, text.Lecturer.Length > 0 ? text.Lecturer : null, plan.Lecturer),
        ];
        var doubts = new List<RecordDoubt>();
        foreach (var (part, written, inRoom) in parts)
        {
            if (inRoom is not null && (written ?? inRoom.Name) == inRoom.Name)
            {
                doubts.AddRange(Away(meeting, part, Array.FindAll(people, it => it.Member == inRoom.Member)));
            }
            else if (written is not (null or "" or RecordText.Unrecorded))
            {
                doubts.AddRange(await OfWritten(meeting, part, written, people, unlisted));
            }
        }

        return doubts;
    }

    /// <summary>A vote is never recounted, so the marks have to agree with it.</summary>
    private async Task<IEnumerable<RecordDoubt>> OfVotes(GatheringSummary meeting, MinutesPerson[] people)
    {
        var counted = (await votes.GetAll(meeting.Info.Id)).Where(static it => it.State == VoteState.Closed).ToList();
        if (counted.Count == 0)
        {
            return [];
        }

        var voters = await past.Voters(meeting);
        var (max, present) = (
            counted.Max(static it => it.Present),
            people.Count(it => it.Presence == Presence.Present && voters.Contains(it.Member))
        );
        var scrutineers = counted.SelectMany(static it => it.Scrutineers).Select(static it => it.Member).Distinct();
        return
        [
            .. scrutineers.SelectMany(member =>
                Away(meeting, "scrutineer", Array.FindAll(people, it => it.Member == member))
            ),
            .. max > present
                ?
                [
                    Doubt(RecordDoubtKind.VoteCount, meeting, $"{max} {present}") with
                    {
                        Stated = max,
                        Expected = present,
                    },
                ]
                : Array.Empty<RecordDoubt>(),
        ];
    }

    /// <summary>Of namesakes, one who was there is enough.</summary>
    private static IEnumerable<RecordDoubt> Away(GatheringSummary meeting, string part, MinutesPerson[] meant) =>
        meant.Any(static it => it.Presence == Presence.Present)
            ? []
            : meant.Select(it => About(RecordDoubtKind.PartAway, meeting, it.Member, it.Name, part));

    /// <param name="unlisted">Expected on that day, and without a mark in the record.</param>
    private async Task<List<RecordDoubt>> OfWritten(
        GatheringSummary meeting,
        string part,
        string written,
        MinutesPerson[] people,
        List<RosterLine> unlisted
    )
    {
        var ofBranch = await past.OfBranch(meeting.Info, TableNames.Key(written));
        var known = new TableNames([
            .. people.Select(static it => it.Name),
            .. unlisted.Select(static it => it.Name),
            .. ofBranch.Select(static it => it.Name),
        ]);
        var names = known.In(written).Distinct().ToList();
        if (names.Count == 0 && part != RecordKeys.Lecturer)
        {
            return
            [
                Doubt(RecordDoubtKind.PartUnknown, meeting, $"{part} {written}") with
                {
                    Part = part,
                    Written = written,
                },
            ];
        }

        // Anybody of the branch may record or lecture as an observer, and an officer may chair a group's meeting.
        var takesObservers = part != RecordKeys.Chair || !meeting.Info.Type.IsCommittee();
        var doubts = new List<RecordDoubt>();
        foreach (var name in names.Except(unlisted.Select(static it => TableNames.Bare(it.Name))))
        {
            var listed = Array.FindAll(people, it => TableNames.Bare(it.Name) == name);
            var others = ofBranch.Where(it => TableNames.Bare(it.Name) == name).ToList();
            doubts.AddRange(Away(meeting, part, listed));
            if (
                listed is []
                && others is [var first, ..]
                && !(takesObservers && others.Exists(static it => it.WasThere))
            )
            {
                doubts.Add(About(RecordDoubtKind.PartElsewhere, meeting, first.Member, first.Name, part));
            }
        }

        return doubts;
    }

    private async Task<RecordDoubt[]> OfUnnamed(GatheringSummary meeting)
    {
        if (!meeting.IsEnteredLate)
        {
            return [];
        }

        var unnamed = await past.Unnamed(meeting);
        if (await past.AreInferred(meeting))
        {
            // A table names its people itself, but a typed record began with the inferred list.
            var isFromTable = (await backfills.Get([meeting.Info.Id])).Values.Any(static it => it.FromTable == true);
            return unnamed is null && isFromTable ? [] : [Doubt(RecordDoubtKind.Unconfirmed, meeting)];
        }

        if (unnamed is null)
        {
            return [];
        }

        var people = await past.Expected(meeting.Info);
        var expected = people.Count;
        var kind = (unnamed.StatedExpected ?? expected) == expected ? RecordDoubtKind.Unnamed : RecordDoubtKind.Counts;
        return
        [
            Doubt(kind, meeting, $"{expected}") with
            {
                Stated = unnamed.StatedExpected,
                Expected = expected,
                People =
                    kind == RecordDoubtKind.Counts
                        ? [.. people.Take(MaxDoubts).Select(static it => new NamedPerson(it.Member, it.Name))]
                        : null,
            },
        ];
    }
}
