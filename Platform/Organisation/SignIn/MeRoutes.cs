using Platform.Http;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>The signed-in member's own page, rights and sign-in sessions.</summary>
[Tags("SignIn")]
[OpenToUnconfirmed]
public sealed class MeRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
                "/me",
                async Task<Answer<MeView>> (HttpContext context, MeReader me, CancellationToken cancellation) =>
                    await me.ReadAsync(
                        context.User.Member(),
                        context.User.MustChange(),
                        context.User.MustEnrol(),
                        cancellation
                    )
                        is { } view
                        ? view
                        : CommonRefusals.NotFound
            )
            .Shows(Shown.Office)
            .RequireAuthorization(Caller.EvenMustChange);
        api.MapLazyGet("/me/rights", OwnRights);
        api.MapLazyGet("/me/sessions", Sessions);
        api.MapLazyDelete("/me/sessions/{id}", EndSession);
    }

    /// <summary>What a member may do and why not: at home and wherever else the member belongs.</summary>
    private static async Task<Answer<OwnRightsView>> OwnRights(
        HttpContext context,
        IOrganisationStore organisation,
        VotePolicyService policies,
        OfficeService offices,
        TreeQueries tree,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (await organisation.Actor(context.User.Member(), cancellation) is not { } actor)
        {
            return CommonRefusals.NotFound;
        }

        var now = clock.Now();
        var policy = await policies.Latest(actor.Branch.Id, cancellation);
        var granted =
            policy?.HoldsAt(now) == true && actor is { Category: Category.Full, Relation: not Relation.Registered };
        var names = await tree.Names([actor.Branch.Id, .. actor.Memberships.Select(static m => m.Node)], cancellation);
        var held = await offices.OfMember(actor.Member, now, cancellation);
        return new OwnRightsView(
            [
                At(
                    actor.Branch.Id,
                    MembershipKind.Home,
                    new Belonging(actor.Category, actor.Relation, Granted: granted)
                ),
                .. actor.Memberships.Select(m =>
                    At(m.Node, m.Kind, new Belonging(actor.Category, actor.Relation, m.Kind))
                ),
                .. held.Where(static o => o.Role == Role.Instructor)
                    .Select(static o => new PlaceRightsView(
                        o.Node,
                        o.NodeName,
                        null,
                        RightView.All(new Belonging(Category.Instructor, Relation.Unknown))
                    )),
            ],
            [.. held.Select(static o => new OwnTermView(o.Role, o.Node, o.NodeName, o.Since, o.Until))],
            granted ? policy!.Until : null
        );

        PlaceRightsView At(string node, MembershipKind kind, Belonging place) =>
            new(node, names.GetValueOrDefault(node, node), kind, RightView.All(place));
    }

    private static async Task<Answer<SessionView[]>> Sessions(
        HttpContext context,
        AccountService accounts,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var current = context.User.Session();
        var sessions = await accounts.SessionsOf(context.User.Member(), clock.Now(), cancellation);
        return (SessionView[])
            [.. sessions.Select(s => new SessionView(s.Id, s.Device, s.OpenedAt, s.SeenAt, s.Id == current))];
    }

    /// <summary>Ending a session that is not there (or another's) changes nothing and says the same.</summary>
    private static async Task<Answer> EndSession(string id, HttpContext context, SessionEnds ends)
    {
        await ends.EndAsync(context.User.Member(), id);
        if (id == context.User.Session())
        {
            SessionCookie.Clear(context);
        }

        return Answers.Done(null);
    }
}

/// <summary>Puts together what the hub tells a member about the member.</summary>
public sealed class MeReader(
    MemberQueries members,
    OfficeService offices,
    PointQueries points,
    IOrganisationStore organisation,
    VotePolicyService policies,
    HubCalendar calendar,
    SessionCache sessions,
    PartSwitches parts,
    TimeProvider clock
) : IWebFeature
{
    /// <summary>What a sign-in answers.</summary>
    public async Task<Answer<MeView>> AnswerAsync(SignInOutcome outcome, CancellationToken cancellation)
    {
        if (outcome.Refusal is { } refusal)
        {
            return outcome.RetryAfter is { } wait ? Answers.Refused(refusal, wait) : Answers.Refused(refusal);
        }

        if (await sessions.FindAsync(outcome.Session!, cancellation) is not { } session)
        {
            return CommonRefusals.NotSignedIn;
        }

        var mustEnrol = !session.MustChange && session.FactorDueAt <= clock.Now();
        return Answers.Found(await ReadAsync(session.Member, session.MustChange || mustEnrol, mustEnrol, cancellation));
    }

    /// <summary>Null where there is no such member.</summary>
    public Task<MeView?> ReadAsync(string member, bool mustChange, bool mustEnrol, CancellationToken cancellation) =>
        Reads.Together(() => ViewAsync(member, mustChange, mustEnrol, cancellation));

    private async Task<MeView?> ViewAsync(
        string member,
        bool mustChange,
        bool mustEnrol,
        CancellationToken cancellation
    )
    {
        var now = clock.Now();
        var totals = points.Totals(member, calendar.DateOf(now), cancellation);
        var held = offices.OfMember(member, now, cancellation);
        var (policy, states) = (policies.LatestAtHome(member, cancellation), parts.Read(cancellation));
        if (await members.Profile(member, cancellation) is not { } me)
        {
            return null;
        }

        // Where the organisation above gives votes to those whose relation is elsewhere, "me" says so too (S0-35).
        var granted =
            me is { Category: Category.Full, Relation: not Relation.Registered }
            && (await policy)?.HoldsAt(now) == true;
        var actor = (await held).Count > 0 ? await organisation.Actor(member, cancellation) : null;
        return new MeView(
            me.Id,
            me.Name,
            me.Number,
            me.Category,
            me.Relation,
            me.Node,
            me.Line,
            mustChange,
            mustEnrol,
            [.. (await held).Select(static o => new OfficeView(o.Role, o.Node, o.NodeName, o.Kind))],
            RightView.All(new Belonging(me.Category, me.Relation, Granted: granted)),
            await totals,
            me.Locale,
            actor is not null && Rights.AuthorizeOperator(actor) is null
        )
        {
            Off = (await states).Off,
            Branch = me.Line.LastOrDefault(static step => step.Kind != NodeKind.Group)?.Id ?? me.Node,
            Paused = actor is { IsPaused: true } ? true : null,
            AwaitsConfirmation = me.AwaitsConfirmation ? true : null,
        };
    }
}

/// <summary>Everything the member may do, place by place, home first.</summary>
/// <param name="GrantedUntil">Until when a policy lets the member vote at home although the formal relation is elsewhere.</param>
public sealed record OwnRightsView(PlaceRightsView[] Places, OwnTermView[] Offices, DateTimeOffset? GrantedUntil);

/// <summary>The rights at one place; <paramref name="Kind"/> is absent where the member is assigned as instructor.</summary>
public sealed record PlaceRightsView(string Node, string Name, MembershipKind? Kind, RightView[] Rights);

/// <summary>A post with its term.</summary>
public sealed record OwnTermView(Role Role, string Node, string NodeName, long Since, long? Until);
