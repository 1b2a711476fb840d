using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// The ways into an account, as its owner sees them and as the officer who keeps the member's file does.
/// </summary>
[Tags("SignIn")]
[OpenToUnconfirmed]
public sealed class AccountRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/me/identities", Own);
        api.MapLazyPost("/me/identities/unlink", Unlink);
        api.MapLazyGet("/members/{id}/account", OfMember);
        api.MapLazyPost(
            "/members/{id}/staff-number",
            async (string id, SetStaffNumber request, Acting acting, Identities identities) =>
                Answers.Done(await identities.Set(acting, id, request))
        );
    }

    private static async Task<Answer<IdentitiesView>> Own(
        HttpContext context,
        Identities identities,
        AccountService accounts,
        IEnumerable<IProvider> providers,
        CancellationToken cancellation
    )
    {
        var (member, titles) = (
            context.User.Member(),
            providers.ToDictionary(static it => it.Provider, static it => it.Title)
        );
        var maySet = await accounts.MaySetFirstPassword(context.User.Session(), cancellation);
        return new IdentitiesView(
            (await identities.StaffNumberOf(member, cancellation)).Text,
            [
                .. (await identities.GetAll(member, cancellation)).Select(it => new IdentityView(
                    it.Provider,
                    titles[it.Provider],
                    it.Vouches
                )),
            ],
            maySet,
            !maySet && await accounts.Load(member, cancellation) is { Hash: "" } or { MustChange: true }
        )
        {
            Department = await identities.DepartmentOf(member, cancellation),
        };
    }

    private static async Task<Answer> Unlink(
        UnlinkRequest request,
        HttpContext context,
        Identities identities,
        AccountService accounts,
        SessionCache sessions
    )
    {
        if (await accounts.MaySetFirstPassword(context.User.Session(), context.RequestAborted))
        {
            return AccountRefusals.OnlyWay;
        }

        var refusal =
            request.Provider is { } provider && Enum.IsDefined(provider)
                ? await identities.Unlink(context.User.Member(), provider, context.User.Session())
                : CommonRefusals.Invalid;
        sessions.ForgetMember(context.User.Member());
        return Answers.Done(refusal);
    }

    private static async Task<Answer<MemberAccountView>> OfMember(
        string id,
        Acting acting,
        IOrganisationStore organisation,
        Identities identities,
        SecondFactors factors,
        CancellationToken cancellation
    ) =>
        await organisation.Actor(id, cancellation) is { } member
        && Rights.AuthorizePersonnel(acting, member.Path) is null
            ? new MemberAccountView(
                await identities.StaffNumberOf(id, cancellation),
                await factors.IsOn(id),
                AccountRules.AuthorizeCode(acting, member) is null
            )
            {
                Department = await identities.DepartmentOf(id, cancellation),
            }
            : CommonRefusals.NotFound;
}

/// <summary>The member's 工号, and the outside identities that sign them in.</summary>
/// <param name="NoPassword">The member has none yet, and may set one with an empty <c>current</c>.</param>
/// <param name="NeedsCode">The member has none yet, and sets one after signing in with a code from their branch.</param>
public sealed record IdentitiesView(string? StaffNumber, IdentityView[] Identities, bool NoPassword, bool NeedsCode)
{
    /// <summary>部门, as the roster names it.</summary>
    public string? Department { get; init; }
}

/// <param name="Vouches">False after the password was changed, until the member has signed in from it with the new one.</param>
public sealed record IdentityView(Provider Provider, string Title, bool Vouches);

public sealed record UnlinkRequest(Provider? Provider);

/// <param name="MayChange">The caller is above every office that the member holds.</param>
public sealed record MemberAccountView(StaffNumber StaffNumber, bool HasFactor, bool MayChange)
{
    /// <summary>部门, as the roster names it.</summary>
    public string? Department { get; init; }
}
