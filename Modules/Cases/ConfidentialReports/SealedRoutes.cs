using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;

namespace Modules.Cases;

/// <summary>举报办理, and the statistic and policy. For anybody but a 纪检委员, the desk's routes are not there.</summary>
[Tags("Disclosures")]
[OpenToUnconfirmed]
internal sealed class SealedRoutes : IRoutes
{
    public const string TokenHeader = "X-Unlock";
    private const int GuessesPerMinute = 10;

    /// <summary>Whoever has a copy of the database can guess as long as they like.</summary>
    private const int MinPassphrase = 14;

    public void Map(IEndpointRouteBuilder api)
    {
        var desk = api.MapGroup("/sealed").AddEndpointFilter(InspectorsOnly);
        desk.MapLazyGet("/key", static async (HttpContext context, ReaderKeys keys) =>
            Answers.Ok(new ReaderView(await keys.Has(context.User.Member())))
        );
        desk.MapLazyPost("/key", SetPassphrase).AddEndpointFilter(FewGuesses);
        desk.MapLazyPost("/unlock", Unlock).AddEndpointFilter(FewGuesses);
        desk.MapLazyPost("/lock", static async (HttpContext context, ReaderKeys keys) =>
        {
            await keys.Lock(context.User.Session());
            return Answers.Done(null);
        });

        var open = desk.MapGroup("").AddEndpointFilter(UnlockedOnly);
        open.MapLazyPost("/list", static async (HttpContext context, DisclosureHandling reports) =>
                Answers.Ok(await reports.List(By(context)))
            )
            .Shows(Shown.Office);
        open.MapLazyPost(
            "/open",
            static async (RequestSealed request, HttpContext context, DisclosureHandling reports) =>
                Answers.Either(await reports.Open(By(context), request.Id ?? ""))
        );
        open.MapLazyPost(
            "/picture",
            static async (RequestSealed request, HttpContext context, DisclosureHandling reports) =>
                Answers.Either(await reports.Picture(By(context), request.Id ?? "", request.About))
        );
        open.MapLazyPost(
            "/look",
            static async (RequestSealed request, HttpContext context, DisclosureHandling reports) =>
                Answers.Either(await reports.Look(By(context), request.Id ?? "", request.About))
        );
        open.MapLazyPost("/step", static async (SealedStep request, HttpContext context, DisclosureHandling reports) =>
            Answers.Done(
                request.Step is null
                    ? CommonRefusals.Invalid
                    : await reports.Do(By(context), request.Id ?? "", request.Step)
            )
        );
        open.MapLazyPost(
            "/take-over",
            static async (RequestSealed request, HttpContext context, DisclosureHandling reports) =>
                Answers.Done(await reports.TakeOver(By(context), request.Id ?? ""))
        );
        open.MapLazyPost(
            "/hand-over",
            static async (HandOverSealed request, HttpContext context, DisclosureHandling reports) =>
            {
                await reports.HandOver(By(context), request.Member);
                return Answers.Done(null);
            }
        );

        api.MapLazyGet(
            "/disclosure-policy",
            static async Task<Answer<DisclosurePolicyView>> (
                Acting acting,
                DisclosurePolicies policies,
                DisclosureRounds rounds
            ) =>
                Rights.AuthorizeOperator(acting) is { } refusal
                    ? refusal
                    : new DisclosurePolicyView(
                        await policies.Latest(),
                        Rights.AuthorizePolicy(acting) is null,
                        await rounds.Quarters()
                    )
        );
        api.MapLazyPost(
            "/disclosure-policy",
            static async (SetDisclosurePolicy request, Acting acting, DisclosurePolicies policies) =>
                Answers.Done(await policies.Set(acting, request))
        );
        api.MapAdmin()
            .MapLazyGet("/disclosures", static async (DisclosureRounds rounds) => Answers.Ok(await rounds.Quarters()));
    }

    private static OpenReaderKey By(HttpContext context) => context.Features.GetRequiredFeature<OpenReaderKey>();

    private static async ValueTask<object?> InspectorsOnly(
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    )
    {
        var acting = await Acting.BindAsync(call.HttpContext);
        call.HttpContext.Features.Set(acting);
        return ReaderKeys.IsInspector(acting) ? await next(call) : Answers.Refused(CommonRefusals.NotFound);
    }

    private static ValueTask<object?> FewGuesses(EndpointFilterInvocationContext call, EndpointFilterDelegate next) =>
        call
            .HttpContext.RequestServices.GetRequiredService<BoxThrottle>()
            .Allows(call.HttpContext.User.Member(), GuessesPerMinute)
            ? next(call)
            : new(Answers.Refused(CommonRefusals.TooMany, TimeSpan.FromMinutes(1)));

    private static async ValueTask<object?> UnlockedOnly(
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    )
    {
        var context = call.HttpContext;
        using var reading = await context
            .RequestServices.GetRequiredService<ReaderKeys>()
            .Resume(
                context.Features.GetRequiredFeature<Acting>(),
                context.User.Session(),
                context.Request.Headers[TokenHeader]
            );
        context.Features.Set(reading);
        return reading is null ? Answers.Refused(DisclosureRefusals.Locked) : await next(call);
    }

    private static async Task<Answer<Unlocked>> Unlock(
        Passphrase request,
        HttpContext context,
        ReaderKeys keys,
        DisclosureHandling reports
    )
    {
        var session = context.User.Session();
        if (await keys.Unlock(context.User.Member(), session, request.Text ?? "") is not { } unlocked)
        {
            return DisclosureRefusals.Passphrase;
        }

        // Unlocking is the moment at which reports that have to move can be moved.
        using var reading = await keys.Resume(context.Features.GetRequiredFeature<Acting>(), session, unlocked.Token);
        await (reading is null ? Task.CompletedTask : reports.List(reading));
        return unlocked;
    }

    private static async Task<Answer<Unlocked>> SetPassphrase(
        Passphrase request,
        HttpContext context,
        ReaderKeys keys,
        PasswordPolicy policy,
        Passwords passwords,
        AccountService accounts,
        MemberQueries members,
        CancellationToken cancellation
    )
    {
        var (member, text) = (context.User.Member(), request.Text ?? "");
        // The password has a cheaper hash, and passes through other hands and other systems.
        return
            text.EnumerateRunes().Count() < MinPassphrase
            || policy.Advise(text, await members.Profile(member, cancellation)) is not null
            || passwords.Check((await accounts.Load(member, cancellation))?.Hash ?? "", text).Right
            ? DisclosureRefusals.Weak
            : Answers.Either(await keys.Set(member, context.User.Session(), text, request.Proof, request.Anew == true));
    }
}

/// <summary>Whether the 纪检委员 has set a passphrase. Without one, no report can be sealed for them.</summary>
internal sealed record ReaderView(bool HasKey);

/// <summary>A reader's passphrase.</summary>
/// <param name="Proof">To change it: the old one, or the recovery code.</param>
/// <param name="Anew">Both are lost. The new key opens no earlier report.</param>
internal sealed record Passphrase(string? Text, [Optional] string? Proof, [Optional] bool? Anew)
{
    /// <summary>Never printed.</summary>
    public override string ToString() => nameof(Passphrase);
}

/// <summary>Names a report. It is in the body, so that no address holds it.</summary>
/// <param name="About">A picture's id, or a name that stands in the report.</param>
internal sealed record RequestSealed(string? Id, [Optional] string? About);

/// <summary>A step in a report.</summary>
internal sealed record SealedStep(string? Id, DeskStep? Step);

/// <summary>Names the new reader.</summary>
internal sealed record HandOverSealed(string? Member);

/// <summary>The latest policy on reports, and their only statistic.</summary>
internal sealed record DisclosurePolicyView(DisclosurePolicy Policy, bool MayChange, QuarterCount[] Quarters);
