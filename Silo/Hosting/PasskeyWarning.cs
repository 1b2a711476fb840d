using Platform.Organisation;

namespace Silo.Hosting;

/// <summary>
/// Passkeys belong to a host name. Whoever starts the hub at another one learns at once what that has done.
/// </summary>
internal static partial class PasskeyWarning
{
    public static async Task CheckAsync(IServiceProvider services, Uri? url)
    {
        if (
            url is not null
            && await services.GetRequiredService<SecondFactors>().CountPasskeys(url.IdnHost) is (> 0 and var ended, _)
        )
        {
            LogEnded(services.GetRequiredService<ILogger<SecondFactors>>(), ended, url.IdnHost);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Count} passkeys were made for another Url and do not work at {Host}. Their owners need their app or a recovery code. With the old Url they work again"
    )]
    private static partial void LogEnded(ILogger log, int count, string host);
}
