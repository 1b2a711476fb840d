using System.Text.Json.Serialization;

namespace Modules.Cases;

/// <summary>One of the engine's steps, as a person asks for it.</summary>
/// <param name="Text">Needed to write, ask, decline and raise; the other steps of the filer may have one.</param>
/// <param name="Readers">Of a text that is written, and of a question: see <see cref="Modules.Cases.Readers"/>.</param>
/// <param name="Responsible">The body to turn to, where the case is declined.</param>
public sealed record TakeCaseStep(
    string? RequestId,
    [property: JsonRequired] CaseStep Step,
    [Optional, Text(4_000, Lines = true)] string? Text,
    [Optional] string? Readers,
    [Optional, Text(100)] string? Responsible,
    [Optional] WrittenAnswer? Answer
);

/// <summary>What an officer writes of a <see cref="CaseAnswer"/>.</summary>
/// <param name="Day">For an outcome that promises something: within a year.</param>
public sealed record WrittenAnswer(
    [Optional] string? Outcome,
    [Text(4_000, Lines = true)] string? Findings,
    [Text(4_000, Lines = true)] string? Decision,
    [Text(4_000, Lines = true)] string? Rule,
    [Text(4_000, Lines = true)] string? Remedy,
    DateOnly? Day = null
);

/// <summary>The steps that every kind has: who may take which, and what it does.</summary>
public sealed partial class CaseFile
{
    public const int MaxName = 100;
    internal const string Promised = "promised";

    /// <summary>Texts of one author in one case, so that a thread can always be read whole.</summary>
    private const int MaxWritten = 100;

    /// <summary>For whom the caller can write.</summary>
    public string[] Audiences =>
        Me switch
        {
            null =>
            [
                Readers.All,
                Readers.Desk,
                .. _parties.Where(static it => it.Role < PartyRole.Follower).Select(static it => it.Side),
            ],
            { Role: PartyRole.Consulted } me => [me.Side],
            var me => Terms.Roles is not [] && _parties.Exists(it => it != me && it.Role <= PartyRole.Party)
                ? [Readers.All, me.Side]
                : [Readers.All],
        };

    /// <summary>Null: the caller may take the step now.</summary>
    public Refusal? Authorize(CaseStep step) =>
        step switch
        {
            _ when Terms.Without.Contains(step) => CaseRefusals.MovedOn,
            CaseStep.Write => (
                Me is null ? AuthorizeHandle()
                : Me.Role == PartyRole.Follower ? CaseRefusals.FilerOnly
                : null
            ) ?? When(Row.State != CaseState.Closed),
            CaseStep.Take => AuthorizeHandle() ?? When(Row.IsRunning && Handler?.Member != By.Actor!.Member),
            CaseStep.Release => AuthorizeHandle() ?? When(Row.IsRunning && Handler?.Member == By.Actor!.Member),
            CaseStep.Accept or CaseStep.Decline => AuthorizeHandle() ?? When(Row.State == CaseState.Filed),
            CaseStep.Ask => AuthorizeHandle() ?? When(Row.IsRunning && !IsPaused),
            CaseStep.Answer => AuthorizeHandle() ?? When(Row.State == CaseState.Accepted || Row.AnsweredAt is not null),
            CaseStep.Withdraw => AuthorizeOwner()
                ?? When(Row.IsRunning && _answers.Count == 0)
                ?? (_parties.Count(static it => it.Role == PartyRole.Owner) > 1 ? Terms.Shared : null),
            CaseStep.Solved => AuthorizeOwner() ?? When(Row.State != CaseState.Closed && _answers.Count > 0),
            CaseStep.Unsolved => AuthorizeOwner() ?? When(Row.State == CaseState.Answered),
            CaseStep.Raise => AuthorizeOwner() ?? When(Now < RaiseBy),
            _ => CommonRefusals.Invalid,
        };

    /// <summary>Takes the step, or says why not. A file that has refused is thrown away.</summary>
    public Refusal? Take(TakeCaseStep request)
    {
        if (Authorize(request.Step) is { } refusal)
        {
            return refusal;
        }

        if (
            Texts.Read(() => request.Text, required: request.Step is CaseStep.Write or CaseStep.Ask or CaseStep.Raise)
            is not { } text
        )
        {
            return CaseRefusals.Text;
        }

        if (AtDesk)
        {
            Give(request.Step == CaseStep.Release ? null : By.Actor!.Member);
        }

        return request.Step switch
        {
            CaseStep.Write => Write(text, request.Readers),
            CaseStep.Take or CaseStep.Release => Done(() => Add(request.Step)),
            CaseStep.Accept => Done(Accept),
            CaseStep.Decline => text.Length > 0 && Texts.Required(() => request.Responsible) is { } body
                ? Done(() => End(CaseEnding.Declined, request.Step, text, body))
                : CaseRefusals.Decline,
            CaseStep.Ask => AuthorizeFiler(text, request.Readers ?? Readers.All),
            CaseStep.Answer => Answer(request.Answer),
            CaseStep.Withdraw => Done(() => End(CaseEnding.Withdrawn, request.Step, text)),
            CaseStep.Solved => Done(() => End(CaseEnding.Solved, request.Step, text)),
            CaseStep.Unsolved => Done(() => Unsolved(text)),
            _ => Raise(text) ? null : CaseRefusals.NoDesk,
        };
    }

    internal void Begin(string text, string readers)
    {
        Start(CaseState.Filed);
        Add(CaseStep.File, text, readers);
    }

    /// <summary>For a kind whose cases are accepted in another way than by a desk.</summary>
    public void Accept()
    {
        Row = Row with { State = CaseState.Accepted };
        Add(CaseStep.Accept);
    }

    private Refusal? Write(string text, string? readers)
    {
        if (readers is null || !Audiences.Contains(readers))
        {
            return CaseRefusals.Readers;
        }

        if (
            _entries.Count(it => it.Step == CaseStep.Write && it.Side == Me?.Side && it.Author == By.Actor?.Member)
            >= MaxWritten
        )
        {
            return CaseRefusals.Full;
        }

        Add(CaseStep.Write, text, readers);
        if (Me?.Role == PartyRole.Owner)
        {
            Resume();
        }

        return Me?.Role == PartyRole.Owner && Terms.BarsLater ? BarNamedIn(text) : null;
    }

    /// <summary>A question that the filer cannot read would pause the clock for nothing.</summary>
    private Refusal? AuthorizeFiler(string text, string readers)
    {
        if (readers != Readers.All && Party(readers)?.Role != PartyRole.Owner)
        {
            return CaseRefusals.Readers;
        }

        Pause();
        Add(CaseStep.Ask, text, readers);
        return null;
    }

    /// <summary>A new version gives the filer their time again, but does not open a case that is closed.</summary>
    private Refusal? Answer(WrittenAnswer? written)
    {
        var outcome = written?.Outcome ?? "";
        if (
            written is null
            || !(Terms.Outcomes is [] ? outcome is "" : Terms.Outcomes.Contains(outcome))
            || (
                Texts.Required(() => written.Findings),
                Texts.Required(() => written.Decision),
                Texts.Required(() => written.Rule),
                Texts.Required(() => written.Remedy)
            )
                is not
                ({ } findings, { } decision, { } rule, { } remedy)
        )
        {
            return CaseRefusals.Answer;
        }

        var today = _days.Calendar.DateOf(Now);
        if (
            outcome == Terms.Promise
            && !(Row.State != CaseState.Closed && written.Day >= today && written.Day <= today.AddYears(1))
        )
        {
            return CaseRefusals.Promise;
        }

        var officer = Officers.First(it => it.Member == By.Actor!.Member);
        Record(
            new CaseAnswer(
                Id,
                _answers.Count + 1,
                Now,
                outcome,
                findings,
                decision,
                rule,
                remedy,
                officer.Member,
                officer.Name,
                NameOf(officer.Node)
            ),
            written.Day
        );
        return null;
    }

    /// <summary>An answer that was given outside the case, by somebody who need not be at its desk. The kind has checked it.</summary>
    /// <param name="day">For the outcome that promises something. It opens a closed case again.</param>
    public void AnswerFor(string member, string name, string outcome, string decision, DateOnly? day)
    {
        if (outcome == Terms.Promise)
        {
            Reopen();
        }

        Record(
            new CaseAnswer(Id, _answers.Count + 1, Now, outcome, "", decision, "", "", member, name, NameOf(Row.Node)),
            day
        );
    }

    private void Record(CaseAnswer answer, DateOnly? day)
    {
        _answers.Add(answer);
        Resume();
        Row =
            Row.State == CaseState.Closed
                ? Row with
                {
                    AnsweredAt = Now,
                }
                : Row with
                {
                    State = CaseState.Answered,
                    AnsweredAt = Now,
                    ClosesAt = _days.EndOf(Now, SilentDays),
                };
        Add(CaseStep.Answer, word: $"{_answers.Count}");
        if (answer.Outcome == Terms.Promise)
        {
            RunUntil(_days.Calendar.At(day!.Value.AddDays(1), TimeOnly.MinValue));
            Note(Promised, Readers.All, day.Value.Text());
        }
    }

    /// <summary>
    /// Opens the case again the first time and sends it up the next. After that it is closed as it is.
    /// </summary>
    private void Unsolved(string text)
    {
        Add(CaseStep.Unsolved, text);
        if (!Row.Reopened)
        {
            Row = Row with { Reopened = true };
            Start(CaseState.Accepted);
        }
        else if (Row.Raised || !Raise(""))
        {
            Close(CaseEnding.Unsolved);
        }
    }

    /// <summary>
    /// Whoever has decided the case does not review it. False: nobody else is left, and nothing has changed.
    /// </summary>
    private bool Raise(string text)
    {
        CaseParty[] deciders =
        [
            .. _entries
                .Where(static it => it.Step is CaseStep.Answer or CaseStep.Decline)
                .Select(static it => CaseParty.Barred(it.Author!))
                .Distinct(),
        ];
        _parties.AddRange(deciders);
        if (!SeatAt(LineAbove(), null))
        {
            _parties.RemoveAll(deciders.Contains);
            return false;
        }

        Row = Row with { Raised = true };
        Start(CaseState.Filed);
        Add(CaseStep.Raise, text, word: NameOf(Row.Node));
        return true;
    }

    private Refusal? AuthorizeOwner() => Me?.Role == PartyRole.Owner ? null : CaseRefusals.FilerOnly;

    private static Refusal? When(bool isTime) => isTime ? null : CaseRefusals.MovedOn;

    private static Refusal? Done(Action step)
    {
        step();
        return null;
    }
}
