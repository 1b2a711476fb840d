using Microsoft.Extensions.DependencyInjection;
using Platform.Http;
using Platform.Organisation;

namespace Web.Tests.Support;

/// <summary>Sign-ins stand in line by a clock that does not move, so that a slow machine sends nobody away.</summary>
internal static class PatientSignIns
{
    public static void Add(IServiceCollection services) =>
        services.AddSingleton(static provider => new SignInThrottle(
            provider.GetRequiredService<WebSettings>(),
            new FakeClock()
        ));
}
