using Modules.Dues;
using Modules.Elections;
using Modules.Meetings;
using Modules.Study;

namespace Modules.Supervision;

/// <summary>
/// Gathers a handbook through the same doors and rules as the pages, so that it holds nothing that its reader could not see there.
/// </summary>
internal sealed class HandbookReader(
    NodeArchive archive,
    HandbookPeople people,
    HandbookChanges peopleChanges,
    HandbookGaps gaps,
    ConfirmedYears confirmed,
    LedgerReader ledgers,
    RecordAccess access,
    MinutesReader minutes,
    PrintedPhotos photos,
    YearAttendance attendance,
    Hours hours,
    EvaluationQueries evaluations,
    YearChapterReader chapters,
    PaidUntilQueries paidUntil,
    ShownPeople shown,
    NamesakeHints namesakes,
    PartSwitches switches,
    UnconfirmedAccounts accounts,
    HubCalendar calendar,
    TimeProvider clock
) : IWebFeature
{
    public static bool IsBranch(NodeRow node) => node.Kind is NodeKind.Branch or NodeKind.JointBranch;

    /// <summary>For those who keep the roster of the organisation, there or above.</summary>
    public async Task<NodeOnRecord?> Open(Actor caller, string id, CancellationToken cancellation) =>
        await archive.Open(caller, id, cancellation) is { } place
        && DataRights.AuthorizeRolls(place.Reader, place.Node.Path) is null
            ? place
            : null;

    /// <summary>The people, the meetings and the ledger: enough to say what is missing.</summary>
    internal async Task<Handbook> Outline(
        Actor caller,
        NodeOnRecord place,
        HandbookSpan span,
        CancellationToken cancellation
    )
    {
        var (branch, actor) = place;
        var (at, parts) = (people.MomentOf(branch, span), await switches.Recent(cancellation));
        var (roster, changes) = (await people.Roster(branch, at), await peopleChanges.GetAll(branch, span));
        var posts = await people.Posts(branch, span, at);
        HandbookPerson[] inOrder =
        [
            .. roster
                .Select(it => Kept(it, actor))
                .OrderBy(static it => Pinyin.SortKey(it.Name), StringComparer.Ordinal),
        ];
        var years = new List<YearLedger>();
        foreach (var year in span.Years.Where(it => it.First <= calendar.DateOf(clock.Now())))
        {
            years.Add(Within(await shown.To(place.AsReader(), await ledgers.Outline(place, year)), span));
        }

        return new Handbook(
            branch,
            span,
            clock.Now(),
            calendar.DateOf(at),
            await shown.To(place.AsReader(), inOrder),
            [.. posts],
            [.. await shown.To(place.AsReader(), changes)],
            [.. years],
            await Meetings(
                caller,
                [
                    .. years
                        .SelectMany(static it => it.Gatherings)
                        .DistinctBy(static it => it.Id)
                        .OrderBy(static it => it.At),
                ],
                cancellation
            )
        )
        {
            Evaluations = parts.IsOn(OptionalPart.Elections) ? await Evaluations(caller, branch, span) : null,
            Hours = parts.IsOn(OptionalPart.Study) ? [] : null,
            SeenFrom = await people.SeenFrom(branch, span),
            HasDues = parts.IsOn(OptionalPart.Dues),
            Secretary = HandbookPost.SecretaryOn(posts, calendar.DateOf(at), calendar)?.Name,
        };
    }

    /// <summary>The outline, with what closing its years has added.</summary>
    internal async Task<Handbook> WithYears(
        Actor caller,
        NodeOnRecord place,
        HandbookSpan span,
        CancellationToken cancellation
    )
    {
        var (book, years) = (await Outline(caller, place, span, cancellation), new List<YearChapters>());
        foreach (var year in book.Ledgers.Select(it => new OpenYear(place, it.Year)).Where(it => span.Covers(it.Year)))
        {
            years.Add(
                await shown.To(
                    place.AsReader(),
                    await chapters.Read(
                        year,
                        span.IsYear ? book : await Outline(caller, place, year.Span, cancellation)
                    )
                )
            );
        }

        // Somebody who came in January may share a name with somebody in the book.
        var named = book.Everybody.Union(
            years.SelectMany(static it => it.Reviews ?? []).Select(static it => (it.Member, it.Name))
        );
        return book with
        {
            Years = [.. years],
            Namesakes = await namesakes.Among(
                place.AsReader(),
                named.Where(static it => it.Name.Length > 0).Select(static it => it.Member)
            ),
        };
    }

    internal async Task<Handbook> Read(
        Actor caller,
        NodeOnRecord place,
        HandbookSpan span,
        CancellationToken cancellation
    )
    {
        var book = await WithYears(caller, place, span, cancellation);
        var (meetings, left, doubtful) = (new List<HandbookMeeting>(), PrintedPhotos.MaxPictures, 0);
        foreach (var meeting in book.Meetings)
        {
            cancellation.ThrowIfCancellationRequested();
            if (!meeting.IsPrinted || await minutes.Printed(meeting.Entrance!) is not { Content: not null } view)
            {
                meetings.Add(meeting);
                continue;
            }

            doubtful += await gaps.OfRecord(meeting.Entrance!.Gathering) is null ? 0 : 1;
            var record = new PrintedRecord(meeting.Entrance!.Gathering, view, calendar);
            meetings.Add(
                meeting with
                {
                    Record = record,
                    Photos = await photos.GetAll(record.Photos, left, cancellation),
                }
            );
            left -= meetings[^1].Photos.Count(static it => it.Picture is not null);
        }

        return book with
        {
            Meetings = [.. meetings],
            Doubtful = doubtful,
            IsReaderUnconfirmed = await accounts.Find(caller.Member) is not null,
            InferredYears = await InferredYears(book),
            KeptColumns = await people.KeptColumns([
                .. book.Roster.Where(static it => it.Path.Length > 0).Select(static it => it.Member),
            ]),
            PaidUntil = book.HasDues
                ? await paidUntil.Find(caller, book.Branch.Id, [.. book.Roster.Select(static it => it.Member)], span.To)
                : null,
            Attendance = await Attendance(book, cancellation),
            Hours =
                book.Hours is null || !BranchHours.ShowsNames(caller, book.Branch.Id)
                    ? book.Hours
                    : await StudyHours(book),
        };
    }

    /// <summary>The file of somebody who has left is no longer this reader's.</summary>
    private static HandbookPerson Kept(HandbookPerson person, Actor actor) =>
        DataRights.AuthorizeRolls(actor, person.Path) is not null
            ? person with
            {
                JoinedOn = null,
                ConfirmedOn = null,
                Department = null,
                Path = "",
            }
            : person;

    private async Task<int[]> InferredYears(Handbook book)
    {
        var years = new List<int>();
        foreach (var first in book.Span.Years.Select(it => it.First < book.Span.From ? book.Span.From : it.First))
        {
            if (await confirmed.AreInferred(book.Branch.Id, calendar.At(first, TimeOnly.MinValue)))
            {
                years.Add(first.Year);
            }
        }

        return [.. years];
    }

    private YearLedger Within(YearLedger ledger, HandbookSpan span) =>
        ledger with
        {
            Gatherings = Array.FindAll(ledger.Gatherings, it => span.Holds(calendar.DateOf(it.At), ledger.Year)),
            Duties = Array.FindAll(ledger.Duties, it => span.Holds(Period.Parse(it.Period)!.Value.Last)),
            Dues = Array.FindAll(ledger.Dues, it => span.Touches(Period.Parse(it.Month)!.Value)),
            Development = Array.FindAll(ledger.Development, it => span.Holds(it.Day)),
            Transfers = Array.FindAll(ledger.Transfers, it => span.Holds(calendar.DateOf(it.At))),
        };

    private async Task<HandbookMeeting[]> Meetings(
        Actor caller,
        LedgerGathering[] lines,
        CancellationToken cancellation
    )
    {
        string[] own = [.. lines.Where(static it => it.IsOwn).Select(static it => it.Id)];
        var open = (await access.Among(caller, own, cancellation)).ToDictionary(static it => it.Id);
        return Array.ConvertAll(lines, it => new HandbookMeeting(it, open.GetValueOrDefault(it.Id)));
    }

    private async Task<Dictionary<string, MarkCounts>> Attendance(Handbook book, CancellationToken cancellation)
    {
        string[] members = [.. book.Everybody.Select(static it => it.Member)];
        var marks = new List<(string Member, MarkedMeeting Mark)>();
        foreach (var year in book.Span.Years)
        {
            var ofYear = await attendance.Marks(book.Branch, members, year, cancellation);
            marks.AddRange(ofYear.SelectMany(static it => it, static (person, mark) => (person.Key, mark)));
        }

        return marks
            .Where(it => book.Span.Holds(calendar.DateOf(it.Mark.Meeting.At), it.Mark.Meeting.ForYear))
            .GroupBy(static it => it.Member, static it => it.Mark)
            .ToDictionary(
                static it => it.Key,
                static own => new MarkCounts(
                    own.Count(),
                    own.Count(static it => it.Mark == YearMark.Present),
                    own.Count(static it => it.Mark == YearMark.Excused),
                    own.Count(static it => it.Mark == YearMark.CaughtUp),
                    own.Count(static it => it.Disputed)
                )
            );
    }

    private async Task<(int, Dictionary<string, YearHours>)[]> StudyHours(Handbook book)
    {
        string[] members =
        [
            .. book
                .Roster.Where(it => Rights.IsPartyMember(it.Category) && TreeRules.IsWithin(it.Path, book.Branch.Path))
                .Select(static it => it.Member),
        ];
        var years = new List<(int, Dictionary<string, YearHours>)>();
        foreach (var year in book.Span.Years.Select(static it => it.First.Year).Where(hours.IsYear))
        {
            years.Add((year, await hours.Get(members, year)));
        }

        return [.. years];
    }

    private async Task<EvaluationView[]> Evaluations(Actor caller, NodeRow branch, HandbookSpan span)
    {
        var views = new List<EvaluationView?>();
        foreach (var it in (await evaluations.List(caller, branch.Id))?.Evaluations ?? [])
        {
            if (span.Holds(new DateOnly(it.Year, 12, 31)) || span.Holds(calendar.DateOf(it.At), it.Year))
            {
                views.Add(await evaluations.Read(caller, it.Id));
            }
        }

        return [.. views.OfType<EvaluationView>().OrderBy(static it => it.Evaluation.Year)];
    }
}
