using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// A forgotten password: whoever keeps the member's file gives a new sign-in code, which takes the password's place.
/// </summary>
[Tags("Members")]
[OpenToUnconfirmed]
public sealed class CodeRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) => api.MapLazyPost("/members/{id}/code", Give);

    private static async Task<Answer<CodeView>> Give(
        string id,
        Acting acting,
        IOrganisationStore organisation,
        INewcomers newcomers,
        SessionEnds ends,
        CancellationToken cancellation
    )
    {
        if (await organisation.Actor(id, cancellation) is not { } member)
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        if (AccountRules.AuthorizeCode(acting, member) is { } refusal)
        {
            return Answers.Refused(refusal);
        }

        var code = InitialCode.Create();
        await ends.ResetAsync(member.Member, InitialCode.Hash(code), acting.Actor.Member);
        return Answers.Ok(new CodeView(code, await newcomers.NewNumber(id)));
    }
}

/// <summary>The code, shown this once: the hub keeps only its hash.</summary>
/// <param name="Number">Only for a newcomer from another installation who got a new number here.</param>
public sealed record CodeView(string Code, string? Number)
{
    public override string ToString() => nameof(CodeView);
}
