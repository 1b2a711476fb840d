using System.CommandLine;
using Modules.Admin;
using Platform.Storage;

namespace Silo.Commands;

/// <summary><c>certificate withdraw</c>: the way back where an uploaded certificate keeps the operators out.</summary>
internal static class CertificateCommand
{
    public static Command Create()
    {
        var (data, database) = (DataOptions.Data(), DataOptions.Database());
        var withdraw = new Command("withdraw", "delete it, so that the hub answers plain HTTP again")
        {
            data,
            database,
        };
        withdraw.SetAction(
            async (parsed, cancellation) =>
            {
                await using var open = await HubDatabase.OpenAsync(
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(database)),
                    cancellation
                );
                await parsed.InvocationConfiguration.Output.WriteLineAsync(
                    await new UploadedCertificates(open, ProcessClock.Current).Withdraw(UploadedCertificates.Server)
                        ? """
                        The certificate is withdrawn. A running hub answers plain HTTP again within seconds.
                        Browsers that have used it insist on HTTPS at its name for up to a day.
                        """
                        : "No certificate has been uploaded, so nothing was changed."
                );
                return ExitCode.Done;
            }
        );
        return new Command("certificate", "the HTTPS certificate that was uploaded") { withdraw };
    }
}
