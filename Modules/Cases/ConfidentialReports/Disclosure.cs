using System.Text.Json.Serialization;

namespace Modules.Cases;

/// <summary>How far a report is. The names are stored.</summary>
internal enum DisclosureState
{
    Filed,
    Accepted,

    /// <summary>The checks are over, and the reporter has yet to learn what came of it.</summary>
    Ended,
    Answered,
    Declined,

    /// <summary>To a body outside the hub.</summary>
    PassedOn,
}

/// <summary>What a reader does with a report, as its register calls it. The names are stored.</summary>
internal enum DeskAct
{
    Open,
    Picture,
    Look,
    Write,
    Accept,
    Decline,
    PassOn,
    End,
    Answer,
    Sheet,
    Print,
    HandOver,
    TakeOver,
    MoveUp,
}

/// <summary>A text between the reporter and the desk.</summary>
/// <param name="Act">What the desk did with it; absent for the reporter's own.</param>
/// <param name="Waiting">It reaches the desk at the next full hour.</param>
/// <param name="Body">To whom the report was passed on.</param>
internal sealed record DisclosureText(DeskAct? Act, string Text, DateOnly Day, bool Waiting, string? Body);

/// <summary>A line of a report's own register.</summary>
/// <param name="Reader">Absent for what the hub did by itself.</param>
/// <param name="Time">Absent for the same: it may have happened while the reporter was there.</param>
/// <param name="About">Who was looked at or given the key, or the body that the report went to.</param>
internal sealed record RegisterLine(DeskAct Act, string? Reader, DateOnly Day, TimeOnly? Time, string? About);

internal sealed record SealedPicture(string Id, bool Waiting);

/// <summary>Whom a report is about.</summary>
/// <param name="Unit">Null where the hub does not know the unit.</param>
internal sealed record Accused(string? Unit, string UnitName, string[] Names)
{
    /// <summary>
    /// What the reporter wrote. A name in it bars nobody's organisation, but its bearer does not read the report.
    /// </summary>
    [JsonIgnore]
    public string Said { get; init; } = "";
}

/// <summary>
/// Everything that is said in and about a report. It is stored as one seal, so that no row tells how much happened.
/// </summary>
internal sealed class Dossier
{
    public required Accused Accused { get; init; }
    public required DateOnly Day { get; init; }
    public required string Reporter { get; init; }
    public required string Contact { get; init; }
    public required DateOnly PassOnBy { get; init; }
    public required DateOnly DecideBy { get; init; }
    public DateOnly? AnswerBy { get; set; }
    public DisclosureState State { get; set; }
    public string Sheet { get; set; } = "";
    public List<DisclosureText> Texts { get; set; } = [];
    public List<SealedPicture> Pictures { get; set; } = [];
    public List<RegisterLine> Register { get; init; } = [];

    /// <summary>
    /// The commands that were done. The table of all other commands would time them to the millisecond.
    /// </summary>
    public HashSet<string> Requests { get; init; } = [];

    /// <summary>By request. They stay inside the seal, like the words that they stand for.</summary>
    public Dictionary<string, string?> Fingerprints { get; init; } = [];

    /// <summary>False where the command was done before; it is then compared with the first.</summary>
    public bool Take(string request)
    {
        if (!Requests.Add(request))
        {
            Compare(request);
            return false;
        }

        Fingerprints[request] = SentContent.Fingerprint(request);
        return true;
    }

    public void Compare(string request) => SentContent.Compare(request, Fingerprints.GetValueOrDefault(request));
}

/// <summary>Somebody for whom a report's key is wrapped, as a reader of <paramref name="Node"/>.</summary>
[method: ExplicitConstructor]
internal sealed record Holder(string Member, string Node, string Home, byte[] Wrapped);

/// <summary>A report (举报) while it is open in memory, for the length of one request.</summary>
internal sealed class Disclosure
{
    public required string Id { get; init; }
    public required byte[] Key { get; init; }
    public required byte[] ReceiptSeal { get; init; }
    public required Dossier File { get; init; }
    public required string Desk { get; set; }
    public bool Arrived { get; set; }
    public bool Waiting { get; set; }
    public bool Unread { get; set; }
    public DateOnly? Due { get; set; }
    public DateOnly? DestroyOn { get; set; }
    public List<Holder> Holders { get; set; } = [];

    /// <summary>
    /// An addition counts from its hour, or a reader who loses the report would learn when it was written.
    /// </summary>
    public Accused Named =>
        File.Accused with
        {
            Said = string.Join(
                '\n',
                File.Texts.Where(static (it, nth) => it.Act is null && (nth == 0 || !it.Waiting))
                    .Select(static it => it.Text)
            ),
        };

    /// <summary>What readers call it. It is random, so it tells neither the order nor the number of reports.</summary>
    public string Label => Id[..6].ToUpperInvariant();

    public DateOnly Day => File.Day;

    public bool IsOver => File.State > DisclosureState.Accepted;

    public bool IsReadBy(string member) => Holders.Exists(it => it.Member == member && it.Node == Desk);

    public bool IsOverseenBy(string member) => Holders.Exists(it => it.Member == member && it.Node != Desk);
}
