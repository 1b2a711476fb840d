using Platform.Http;

namespace Platform.Organisation;

/// <summary>Signing in and out.</summary>
[Tags("SignIn")]
[OpenToUnconfirmed]
public sealed class SignInRoutes : IRoutes
{
    private const int DeviceCodePoints = 60;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/sign-in", SignIn).Shows(Shown.Office).AllowAnonymous();
        api.MapLazyPost("/sign-out", SignOut).RequireAuthorization(Caller.EvenMustChange);
    }

    private static async Task<Answer<MeView>> SignIn(
        SignInRequest request,
        HttpContext context,
        SignInService service,
        MeReader me,
        LiveMeter meter,
        CancellationToken cancellation
    )
    {
        if (request.Password is not { Length: > 0 and <= PasswordPolicy.Longest * 2 } password)
        {
            return Answers.Refused(CommonRefusals.Invalid);
        }

        var number = RosterWords.ToTypedPhone(request.Number);
        if (number is null && RegistrationNumber.Parse(request.Number, out number) is { } malformed)
        {
            return Answers.Refused(malformed == RightRefusals.NumberShape ? AccountRefusals.SignInShape : malformed);
        }

        var device = DeviceName(request.Device, context.Request);
        var outcome = await service.TryAsync(context, number, password, device, request.Phone, cancellation);
        meter.SignIn(outcome.Refusal?.Rule ?? "ok");
        return await me.AnswerAsync(outcome, cancellation);
    }

    private static async Task<Answer> SignOut(
        HttpContext context,
        SignOutRequest? request,
        SessionEnds ends,
        CancellationToken cancellation
    )
    {
        var member = context.User.Member();
        await ends.EndAsync(member, request?.Everywhere == true ? null : context.User.Session());
        if (OtherScheme.SessionOf(context.Request, SessionCookie.Name) is { } other)
        {
            await ends.EndAsync(member, other);
        }

        SessionCookie.Clear(context);
        return Answers.Done(null);
    }

    internal static string DeviceName(string? givenName, HttpRequest request)
    {
        var name = PlainText.Clean(
            givenName is { Length: > 0 } ? givenName : Guess(request.Headers.UserAgent.ToString())
        );
        return string.Concat(name.EnumerateRunes().Take(DeviceCodePoints));
    }

    private static string Guess(string agent) =>
        agent switch
        {
            _ when agent.Contains("MicroMessenger", StringComparison.Ordinal) => "WeChat",
            _ when agent.Contains("iPhone", StringComparison.Ordinal) => "iPhone",
            _ when agent.Contains("iPad", StringComparison.Ordinal) => "iPad",
            _ when agent.Contains("Android", StringComparison.Ordinal) => "Android",
            _ when agent.Contains("Windows", StringComparison.Ordinal) => "Windows",
            _ when agent.Contains("Mac OS", StringComparison.Ordinal) => "Mac",
            _ when agent.Contains("Linux", StringComparison.Ordinal) => "Linux",
            _ => "",
        };
}
