using System.CommandLine;
using System.Data.Common;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Backups;
using Silo.Settings;

namespace Silo.Commands;

/// <summary>
/// The commands of the executable. Whatever goes wrong is one line on stderr and an exit code of
/// <see cref="ExitCode"/>.
/// </summary>
internal static class CommandLine
{
    public static async Task<int> RunAsync(string[] args)
    {
        try
        {
            var settings = new ServerSettings();
            var parsed = new SettingReader(
                Root(settings),
                settings,
                Environment.GetEnvironmentVariables(),
                Environment.CurrentDirectory,
                AppContext.BaseDirectory
            ).Parse(args);
            if (parsed.Errors.Count > 0)
            {
                return Say(ExitCode.BadOption, parsed.Errors[0].Message);
            }

            var invocation = new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                // The host stops on signals by itself; an import ends at once and its transaction with it.
                ProcessTerminationTimeout = null,
            };
            return await FolderOwner.GuardAsync(parsed, () => parsed.InvokeAsync(invocation));
        }
        catch (Exception fault) when (DatabaseDamage.In(fault) is { } damage)
        {
            return Say(ExitCode.DatabaseAway, BackupCause.DatabaseDamaged(damage).En);
        }
        catch (Exception fault) when (DiskSpace.IsExhausted(fault))
        {
            return Say(
                fault is IOException ? ExitCode.FileFault : CodeOf(fault),
                $"{fault.Message} (the disk is full; 磁盘已满)"
            );
        }
        catch (Exception fault)
        {
            return Say(
                CodeOf(fault),
                fault
                    is CommandException
                        or BackupException
                        or BackupRefusedException
                        or BucketException
                        or DatabaseUnavailableException
                        or NewerSchemaException
                        or UpgradeBlockedException
                        or RosterConflictException
                        or OptionsValidationException
                    ? fault.Message
                    : $"{fault.GetType().Name}: {fault.Message}"
            );
        }
    }

    /// <param name="settings">Filled before a command runs.</param>
    internal static RootCommand Root(ServerSettings settings) =>
        new("hub: the real-time activity hub")
        {
            SettingReader.ConfigOption(),
            RunCommand.Create(settings),
            CheckCommand.Create(settings),
            ConfigCommand.Create(settings),
            CheckCommand.Database(),
            ImportCommand.Create(),
            AppointCommand.Create(),
            AuditCommand.Create(),
            AccountCommand.Create(),
            OperatorCommand.Create(),
            CertificateCommand.Create(),
            SimulateCommand.Create(),
            BackupCommand.Backup(settings),
            BackupKeyCommand.Create(),
            BackupKeyCommand.Saved(settings),
            DailyBackupCommand.Create(settings),
            BackupCommand.Restore(settings),
            MediaCommand.Create(settings),
            UpgradeCommand.Create(),
            RetentionCommand.Create(),
            ClockCommand.Create(settings),
        };

    private static int CodeOf(Exception fault) =>
        fault switch
        {
            CommandException known => known.ExitCode,
            BackupException backup => backup.Fault == BackupFault.NotEmpty ? ExitCode.NotEmpty : ExitCode.FileFault,
            BackupRefusedException => ExitCode.FileFault,
            DataFolderException => ExitCode.DataFolder,
            BucketException => ExitCode.BucketAway,
            OptionsValidationException => ExitCode.BadOption,
            UpgradeBlockedException => ExitCode.UpgradeBlocked,
            NewerSchemaException => ExitCode.NewerSchema,
            DatabaseUnavailableException or DbException or TimeoutException => ExitCode.DatabaseAway,
            RosterConflictException => ExitCode.RosterProblems,
            _ => ExitCode.Fault,
        };

    private static int Say(int code, string line)
    {
        Console.Error.WriteLine("hub: " + line.ReplaceLineEndings(" "));
        return code;
    }
}
