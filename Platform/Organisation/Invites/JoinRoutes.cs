using Platform.Http;

namespace Platform.Organisation;

/// <summary>For somebody who has scanned a slip or a group's code, and has no session yet.</summary>
[Tags("Invites")]
public sealed class JoinRoutes : IRoutes
{
    private const int MinTicket = 22,
        MaxTicket = 64;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/join/slip", Slip).AllowAnonymous();
        api.MapLazyPost("/join/slip/accept", Accept).Shows(Shown.Office).AllowAnonymous();
        api.MapLazyPost("/join/group", Group).AllowAnonymous();
        api.MapLazyPost("/join/claim", Claim).AllowAnonymous();
        api.MapLazyPost("/join/claim/status", Status).AllowAnonymous().DisableRateLimiting();
        api.MapLazyPost("/join/claim/enter", Enter).Shows(Shown.Office).AllowAnonymous();
    }

    private static async Task<Answer<InvitedView>> Slip(
        InvitationRequest request,
        Slips slips,
        InvitationQueries queries
    ) =>
        await slips.Find(request.Code ?? "") is { } holder
            ? new InvitedView(holder.Member.Name, holder.Branch, await queries.HasOwnPhone(holder.Member.Member))
            : InvitationRefusals.Slip;

    private static async Task<Answer<MeView>> Accept(
        AcceptSlipRequest request,
        HttpContext context,
        Slips slips,
        MemberQueries members,
        FirstPasswords passwords,
        SignInService service,
        MeReader me,
        CancellationToken cancellation
    )
    {
        if (await slips.Find(request.Code ?? "") is not { Member.Member: var member } holder)
        {
            return InvitationRefusals.Slip;
        }

        var profile = await members.Profile(member, cancellation);
        var (refused, hash) = await passwords.HashAsync(context, request.Password, (policy, password) =>
            policy.Advise(password, profile)
        );
        return refused is not null ? refused
            : await slips.Accept(holder, hash) is { } refusal ? refusal
            : await me.AnswerAsync(await service.AdmitAsync(context, member, hash, request.Device), cancellation);
    }

    private static async Task<Answer<InvitingView>> Group(InvitationRequest request, GroupCodes codes) =>
        await codes.Find(request.Code) is { } node ? new InvitingView(node.Name) : InvitationRefusals.Group;

    private static async Task<Answer<OwnClaim>> Claim(
        ClaimRequest request,
        HttpContext context,
        GroupCodes codes,
        Claims claims,
        FirstPasswords passwords
    )
    {
        if (await codes.Find(request.Code) is not { } node)
        {
            return InvitationRefusals.Group;
        }

        if (request.Ticket is not { Length: >= MinTicket and <= MaxTicket } ticket)
        {
            return CommonRefusals.Invalid;
        }

        if (RosterWords.ToName(Texts.Required(() => request.Name) ?? "") is not { Length: > 0 } name)
        {
            return InvitationRefusals.Name;
        }

        if (RosterWords.ToTypedPhone(request.Phone) is not { } phone)
        {
            return CommonRefusals.PhoneShape;
        }

        // Judged by what was typed: advice that came from the roster would tell who is on it.
        var (refused, hash) = await passwords.HashAsync(context, request.Password, (policy, password) =>
            policy.AdviseStranger(password, name, phone)
        );
        return refused is not null ? refused
            : await claims.Make(node, ticket, name, phone, hash) is { } refusal ? refusal
            : Answers.Found(await claims.Find(ticket));
    }

    /// <summary>
    /// A hall full of people may wait behind one address and ask every few seconds, so each claim has a limit of its own.
    /// </summary>
    private static async Task<Answer<OwnClaim>> Status(
        TicketRequest request,
        HttpContext context,
        Claims claims,
        Throttle throttle
    )
    {
        var address = Throttle.AddressOf(context);
        if (throttle.IsSpent(address))
        {
            return Answers.Refused(CommonRefusals.TooMany);
        }

        var claim = await claims.Find(request.Ticket ?? "");
        return throttle.Allows(claim is null ? address : $"claim {request.Ticket}")
            ? Answers.Found(claim)
            : Answers.Refused(CommonRefusals.TooMany);
    }

    private static async Task<Answer<MeView>> Enter(
        TicketRequest request,
        HttpContext context,
        Claims claims,
        SignInService service,
        MeReader me,
        CancellationToken cancellation
    ) =>
        await claims.Spend(request.Ticket ?? "") is { } opened
            ? await me.AnswerAsync(
                await service.AdmitAsync(context, opened.Member, opened.Hash, request.Device),
                cancellation
            )
            : CommonRefusals.NotFound;
}
