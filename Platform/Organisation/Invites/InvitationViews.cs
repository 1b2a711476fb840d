using Platform.Http;

namespace Platform.Organisation;

/// <summary>How far an organisation has got with its first days.</summary>
/// <param name="HasGathered">It has been summoned before.</param>
/// <param name="ReachesClosedPhones">A messenger, mail or SMS is set up.</param>
public sealed record JoiningView(
    Turnout Turnout,
    ClaimLine[] Claims,
    bool HasGathered,
    bool ReachesClosedPhones,
    PublicAddress Address
);

/// <summary>Who has yet to join.</summary>
/// <param name="People">The caller may give them a slip.</param>
/// <param name="FromAbove">They hold a post, and get their slip from the level above.</param>
/// <param name="More">There are more than listed; those without a valid slip come first.</param>
public sealed record InviteesView(Invitee[] People, Invitee[] FromAbove, bool More, IReadOnlyList<Turnout> Below);

public sealed record SlipsRequest(string[]? Members);

/// <summary>The codes, shown this once: the hub keeps only their hashes.</summary>
public sealed record SlipsView(SlipView[] Slips, DateTimeOffset Until);

public sealed record SlipView(string Member, string Code)
{
    public override string ToString() => nameof(SlipView);
}

/// <param name="Renew">The code that has been passed around stops working.</param>
public sealed record GroupCodeRequest([Optional] bool Renew);

/// <summary>The code of a slip or of a group. It travels in the body, so that no log has it.</summary>
public sealed record InvitationRequest(string? Code)
{
    public override string ToString() => nameof(InvitationRequest);
}

/// <summary>Whom a slip invites.</summary>
/// <param name="HasPhone">They will sign in by phone number; otherwise by registration number.</param>
public sealed record InvitedView(string Name, string Branch, bool HasPhone);

public sealed record AcceptSlipRequest(string? Code, string? Password, [Optional] string? Device)
{
    public override string ToString() => nameof(AcceptSlipRequest);
}

/// <summary>Whose code it is.</summary>
public sealed record InvitingView(string Organisation);

/// <param name="Code">The group's.</param>
/// <param name="Ticket">22 to 64 random characters that the device makes and keeps, to ask what became of the claim.</param>
public sealed record ClaimRequest(
    string? Code,
    string? Ticket,
    [Text(60)] string? Name,
    string? Phone,
    string? Password
)
{
    public override string ToString() => nameof(ClaimRequest);
}

public sealed record TicketRequest(string? Ticket, [Optional] string? Device)
{
    public override string ToString() => nameof(TicketRequest);
}
