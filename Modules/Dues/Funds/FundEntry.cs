using System.Text.Json.Serialization;

namespace Modules.Dues;

/// <summary>What officers do with funds. The names are stored; never rename one.</summary>
public enum FundKind
{
    Income,

    /// <summary>Cash is taken to the bank.</summary>
    Deposit,

    /// <summary>The year's wages, of which 1 % is the limit of 税前列支.</summary>
    Wages,

    /// <summary>Pays other books what is held for them.</summary>
    Settle,

    /// <summary>Forwards large voluntary payments to the centre.</summary>
    Centre,

    /// <summary>The yearly report was presented to the members.</summary>
    Present,

    /// <summary>Asks the level above for money.</summary>
    Ask,
    Spend,

    /// <summary>专款专用.</summary>
    Allocate,

    /// <summary>返还.</summary>
    Return,

    /// <summary>上缴.</summary>
    Remit,

    /// <summary>Reverses another entry, or recalls money in transit.</summary>
    Reverse,

    /// <summary>Voids a receipt, or all those of a collection.</summary>
    Void,

    /// <summary>Sends unmatched money back.</summary>
    Refund,

    /// <summary>Books unmatched money as other income.</summary>
    Keep,

    /// <summary>Books the difference on a statement line, or with the account Surplus corrects an opening balance.</summary>
    Adjust,

    /// <summary>交接.</summary>
    Handover,

    /// <summary>Ends a failed refund: the payer got the money another way.</summary>
    Repay,
}

/// <summary>The names are stored; never rename one.</summary>
public enum FundState
{
    Pending,
    InTransit,
    Done,
    Refused,
    Reversed,
}

/// <summary>Who has to sign after the person who made an entry. The names are stored.</summary>
public enum FundSigner
{
    Nobody,
    Finance,
    Secretary,

    /// <summary>Its maker holds both posts, so any other officer here or above signs.</summary>
    Another,
}

/// <summary>Something done with an organisation's funds.</summary>
/// <param name="Fen">Absent where it could disclose one person's dues, unless the reader is the finance officer.</param>
/// <param name="Subject">What it refers to: an allocation, a request, another entry, a receipt, a payment, a refund or a statement line.</param>
[method: ExplicitConstructor]
public sealed record FundEntry(
    string Id,
    FundKind Kind,
    FundState State,
    string Node,
    FundSource Source,
    long? Fen,
    string Memo,
    string Document,
    [property: JsonIgnore] string MadeBy,
    string MadeName,
    DateTimeOffset At,
    FundSigner Needs,
    string? Target = null,
    FundAccount? Account = null,
    DateOnly? DecidedOn = null,
    string? Subject = null,
    int? Year = null,
    [property: JsonIgnore] string? Once = null,
    [property: JsonIgnore] bool Guarded = false,
    string? SignedName = null,
    DateTimeOffset? SentAt = null,
    string? Attachment = null,
    string? Minutes = null
)
{
    internal long Amount => Fen ?? 0;

    /// <summary>Whether it waits for this person's signature or confirmation.</summary>
    internal bool WaitsFor(FundRights rights) => Check(rights).LeavesOpen();

    internal Refusal? Check(FundRights rights) => rights.Check(Flow.FundEntry, MaySign);

    private bool MaySign(FundRights rights) =>
        State switch
        {
            FundState.Pending when Kind == FundKind.Ask => rights.Serves(Target) || rights.Leads(Target),
            // The other side confirms. A secretary is asked about an amount they may not see only if nobody else is on that side.
            FundState.InTransit => !Approval.Bars(rights.Actor, MadeBy)
                && (
                    (rights.Serves(Target) && !rights.Serves(Node))
                    || (rights.Leads(Target) && !(Guarded && rights.HasOtherFinance(Target, Node)))
                ),
            FundState.Pending => !Approval.Bars(rights.Actor, MadeBy)
                && Needs switch
                {
                    FundSigner.Finance => rights.Serves(Node),
                    FundSigner.Secretary => rights.Leads(Node) || rights.Leads(rights.Map.Committee(Node)?.Id),
                    _ => rights.Oversees(Node),
                },
            _ => false,
        };
}

/// <summary>Each kind reads the fields it needs.</summary>
/// <param name="Document">The number of the invoice or other paper.</param>
/// <param name="Minutes">A gathering with signed minutes, instead of <paramref name="DecidedOn"/>.</param>
/// <param name="Attachment">The id of the uploaded invoice or other paper.</param>
public sealed record MakeFundEntry(
    string? RequestId,
    FundKind? Kind,
    FundSource? Source = null,
    FundAccount? Account = null,
    long? Fen = null,
    [Text(200)] string? Memo = null,
    [Text(200)] string? Document = null,
    DateOnly? DecidedOn = null,
    string? Minutes = null,
    string? Target = null,
    string? Subject = null,
    int? Year = null,
    int? Percent = null,
    string? Attachment = null
);

/// <summary>Signs, refuses or withdraws a pending entry, or confirms that money in transit has arrived.</summary>
/// <param name="From">The state in which the signer saw it.</param>
/// <param name="Reason">Needed to refuse money in transit.</param>
internal sealed record SignFundEntry(
    string? RequestId,
    FundState? From,
    bool? Agree,
    [Text(200)] string? Reason = null
);

/// <summary>Money that an organisation got for one purpose.</summary>
[method: ExplicitConstructor]
public sealed record Allocation(
    string Id,
    string Target,
    string Name,
    string Memo,
    FundSource Source,
    FundAccount Account,
    long Fen,
    long Spent
)
{
    public long Left => Fen - Spent;
}

/// <summary>The audit's names for what is done here. The names are stored: never rename one.</summary>
internal static class FundActions
{
    public const string Close = "funds.close";
    public const string Enter = "funds.enter";
    public const string Export = "funds.export";
    public const string Open = "funds.open";
    public const string Sign = "funds.sign";
}
